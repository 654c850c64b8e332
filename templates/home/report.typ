#import "/kit/pdf.typ": *
#show: paper

#data.schools

#grid(columns: (1fr,) * calc.min(4, data.figures.len()), gutter: 1em, ..data.figures.map(((number, what)) => [
  #text(20pt, brand, weight: "bold", number) \ #small(what)
]))

#if data.priorities.len() > 0 [
  = What we set out to do
  #for (name, reason, impact) in data.priorities {
    par[*#name#if not name.ends-with(regex("[.?!]")) [.]* #reason #if impact != "" [\ #impact]]
  }
  #small("Our work is one of many things that contributed to these results.")
]

#if data.decisions.len() > 0 [
  = #data.decided
  #list(..data.decisions)
]

#if data.changed.len() > 0 [
  = What people do differently now
  #for each in data.changed { par[“#each”] }
]

#if data.stories.len() > 0 [
  = What went well
  #list(..data.stories)
]

#if data.shares.len() > 0 [
  = What each school gave and got
  #set text(9pt)
  #table(
    columns: (1.6fr,) + (1fr,) * data.given.len(),
    stroke: (x, y) => (bottom: 0.5pt + line-colour),
    align: (x, y) => if x == 0 { left } else { right },
    table.header([School], ..data.given),
    ..data.shares.flatten(),
  )
  #small("Lent and borrowed: each booking. Cover is in hours, help in days.")
]

#if data.next.len() > 0 [
  = Next year
  #list(..data.next)
]

#if data.responsible.len() > 0 [
  = Who is responsible
  #par(data.responsible.join("; "))
]
#small(data.taken)
