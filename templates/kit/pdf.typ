// The look that all PDFs share. `data` is what common/pdf.py was given: text, never markup.
//
//   #import "/kit/pdf.typ": *
//   #show: paper
//   = Agenda
//   #for item in data.items [ #item ]

#let data = json(bytes(sys.inputs.data))

#let brand = rgb(data.colours.at(0, default: "#0b4f4a"))
#let brand-pale = rgb(data.colours.at(2, default: "#e9f2f0"))
#let soft = rgb("#4a5c60")
#let line-colour = rgb("#cddad8")
#let away-tint = rgb("#f1e8f5")

// Every page: whose it is, `mark` (such as "Draft") and its number. On top the group, the title and the facts.
#let paper(mark: none, body) = {
  set document(title: data.title)
  set text(font: "Schibsted Grotesk", size: 11pt, fill: rgb("#15262a"), lang: "en", region: "GB")
  set par(leading: 0.65em, spacing: 0.9em)
  set page(
    paper: "a4",
    margin: (x: 2.2cm, top: 2.6cm, bottom: 2.2cm),
    header: text(9pt, soft)[#data.council *#data.portal* #h(1fr) #if mark != none { text(brand, weight: "bold", mark) }],
    footer: text(9pt, soft)[#data.title #h(1fr) Page #context counter(page).display("1 of 1", both: true)],
  )
  show heading: set text(brand)
  show heading.where(level: 1): set text(14pt)
  show heading.where(level: 1): set block(above: 2em, below: 1em)
  show heading.where(level: 2): set text(11.5pt, fill: rgb("#15262a"))
  show heading.where(level: 2): set block(above: 0pt, below: 0.7em)
  show title: set text(24pt, fill: brand)
  show title: set block(below: 0.8em)
  show link: set text(rgb("#1a65a6"))
  if "group" in data { text(soft, data.group) }
  title()
  body
}

// Lines such as "When  Thursday 7 January".
#let facts(rows) = for (label, value) in rows { par[#text(soft, label) #h(0.4em) #value] }

// Who brought or said it, small.
#let small(words) = text(9.5pt, soft, words)

// What someone wrote, in their own words.
#let said(words, by: "") = block(width: 100%, fill: away-tint, radius: 4pt, inset: 9pt)[“#words” \ #small(by)]

// A numbered part with a thin line above, such as an item of the agenda, and on its right `aside`.
#let part(number, name, aside: "", body) = block(above: 1.1em, width: 100%, stroke: (top: 0.6pt + line-colour), inset: (top: 0.9em))[
  #grid(
    columns: (2em, 1fr, auto),
    text(brand, weight: "bold", str(number)), [== #name], small(aside),
  )
  #pad(left: 2em, body)
]
