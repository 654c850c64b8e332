"""No child's name, number or date of birth is saved."""

import pytest
from django.core.exceptions import ValidationError

from funding.requests.names import possible_names, refuse_identifiers, without_name


@pytest.mark.parametrize(
    ("said", "names"),
    [
        ("Callum and two others have waited since March.", ["Callum"]),
        ("They hit out. We moved the boy named Tadeusz to the front.", ["Tadeusz"]),
        ("Oliver Smith finds talking hard, and so does Oliver James.", ["Oliver Smith", "Oliver James"]),
        ("Oliver James waits. Callum Reading Recovery is over.", ["Oliver James", "Callum"]),
        ("We saw that Wojtek Kowalski went quiet.", ["Wojtek Kowalski"]),
        (
            "Kacper Nowak is in Year 2. Pupil: Zainab Begum (Y3). Her son Bilal.",
            ["Kacper Nowak", "Zainab Begum", "Bilal"],
        ),
        ("Ellie-Mae bites. JAYDEN hits. Zoë runs.", ["Ellie-Mae", "JAYDEN", "Zoë"]),
        (
            "Callum McDonald waits. Liam O'Brien and Oliver Young too.",
            ["Callum McDonald", "Liam O'Brien", "Oliver Young"],
        ),
        ("The Senco is away. However Mum is here. Pupil Premium pays. Child: He is shy.", []),
        ("Pupil name: Tyreese. Student: Zaviyar.", ["Tyreese", "Zaviyar"]),
        ("Yesterday Callum was excluded.", ["Callum"]),
        ("Mrs Emily Grant leads Talk Boost in Reception at Moss Bank on Mondays.", []),
        ("An Educational Psychologist and Ruth Ashworth met the family in Key Stage 1.", []),
    ],
)
def test_a_word_that_may_be_a_childs_name_is_asked_about(said, names):
    assert possible_names(said, {"Moss Bank", "Ruth Ashworth"}) == names


def test_a_name_becomes_one_child():
    said = "Callum waits. We told Callum's teacher, and Callumina."

    assert without_name(said, "Callum") == "One child waits. We told one child's teacher, and Callumina."


@pytest.mark.parametrize(
    "said",
    [
        "UPN A123456789012 needs help",
        "Born 3 May 2019, in year 2",
        "Born 12 March 19",
        "DOB 03/05/2019",
        "DOB 03-May-19",
        "dob:03052019",
    ],
)
def test_pupil_numbers_and_dates_of_birth_are_refused(said):
    with pytest.raises(ValidationError, match="Remove"):
        refuse_identifiers(said)


def test_other_numbers_and_days_are_fine():
    refuse_identifiers("Since 12/10/2026 we have paid £1,250 for case 2291 and ring 01632 960144.")
    refuse_identifiers("On 12 March 19 pupils came. One was born 10 weeks 12 days early, and all were born 2019-20.")
    refuse_identifiers("EP report dated 12/03/2024. EHCP issued on 4 September 2023.")


@pytest.mark.parametrize(
    "day",
    [
        "3rd March 2019",
        "3rd of March 2019",
        "3 march 2019",
        "2019-03-03",
        "3 March, 2019",
        "3 Sept 2019",
        "03.04/2019",
        "3rd/4/2019",
        "3rd Mar. 2019",
        "Year 2 03/04/2019",
        "March 3rd, 2019",
        "Sept. 3 2019",
        "12-Mar-19",
        "12/mar/19",
        "12 March 19",
        "the 12th of Sept. ’19",
    ],
)
def test_a_date_of_birth_is_refused_in_its_usual_forms(day):
    with pytest.raises(ValidationError, match="date of birth"):
        refuse_identifiers(f"She was born on {day}.")


@pytest.mark.parametrize(
    "text", ["Sessions run 9.15-10.15", "10.15-11.15", "1.15-2.15", "ages 7-11 15 pupils", "on 14 Jan 10:30"]
)
def test_times_and_ages_are_no_date_of_birth(text):
    refuse_identifiers(text)
