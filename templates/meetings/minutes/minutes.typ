#import "/kit/pdf.typ": *
#show: paper.with(mark: data.mark)

#facts(data.facts)

= Minutes
#for item in data.parts {
  part(item.number, item.text)[
    #for view in item.views { said(view.text, by: view.by) }
    #for line in item.note.split("\n").filter(line => line.trim() != "") { par(line) }
    #for decision in item.decisions { par[*Decision.* #decision] }
    #for action in item.actions { par[*Action.* #action] }
  ]
}

#if data.corrections.len() > 0 [
  = Corrections
  #for correction in data.corrections {
    par[#correction.text #small(correction.by)]
    if correction.reply != "" { par[*Reply.* #correction.reply] }
  }
]

#if data.confidential.len() > 0 [
  = Confidential: only for some readers
  #for secret in data.confidential {
    [== #secret.title]
    for line in secret.text.split("\n").filter(line => line.trim() != "") { par(line) }
  }
]
