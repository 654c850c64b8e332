"""The people of the demo. All of them are made up."""

HEADS = """\
Ruth Ashworth, Daniel Okafor, Priya Nair, Helen Braithwaite, Tom Whitaker, Samina Hussain, Megan Pritchard,
Imran Akhtar, Bernadette Doyle, Joanne Fielding, Grace Adeyemi, Simon Cartwright, Natalie Beckett, Kulvinder Sandhu,
Alison Moorhouse, Rhys Griffiths, Teresa Kowalska, Nicola Hargreaves, Yusuf Demir, Peter Lonsdale, Marcus Bailey,
Fiona Mackenzie, Patrick Gallagher, Anita Chowdhury, Catherine Shaw, Liam Brennan, Mei Ling Chan, Sarah Thornton,
Michael Mensah, Siobhan McCarthy, Francis D’Souza, Zoe Lambert, Andrew Sykes, Farzana Begum, Clare Donnelly,
Joseph Mathew, Emily Pickering, Stephen Ogden, Naomi Levy, Agnieszka Nowak, Kevin Rafferty, Leanne Hobson,
David Owusu, Kirsty Sinclair, Maria Fernandes, Sean Hennessy, Judith Armitage, Rashid Mahmood, Lucy Barraclough,
Philippa Costello, Gareth Llewellyn, Hannah Metcalfe, Christopher Boateng, Gemma Watkinson, Dominic Kearney,
Blessing Eze, Martin Illingworth, Shabnam Iqbal, Rebecca Stott, Anthony Quigley, Monika Zielinska, Neil Crossley,
Angela Fitzgerald, Paul Devereux, Niamh Kelleher, Vincent Pereira"""
"""The head teachers, by the URNs of their schools, which have no gaps."""

FIRST_NAMES = ["Chloe", "Jamie", "Amira", "Lewis", "Donna", "Kasia", "Ryan", "Beth", "Tariq", "Louise", "Craig"]
LAST_NAMES = ["Barnes", "Kaur", "Holt", "Ahmed", "Turner", "Walsh", "Clarke", "Ellis", "Bell", "Mistry"]


def head_of(school):
    return HEADS.replace("\n", " ").split(", ")[school.urn - 990001]


def someone_at(school, number=0):
    """One of those who work at `school` and have no account."""
    place = school.urn * 3 + number
    return f"{FIRST_NAMES[place % len(FIRST_NAMES)]} {LAST_NAMES[place % len(LAST_NAMES)]}"
