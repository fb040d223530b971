format: loom-rule/1
name: own-term
title: Which entries may a leader count?
intro: A majority has this entry on disk.
prompt: Commit the entry if
rule: raft/commit-current-term
facts:
  entryTerm: the term in which the entry was created
  term: { about: your term, values: [1, 2, 3] }
possible: entryTerm <= term
answer: entryTerm == term
hints:
  - Compare the terms.
