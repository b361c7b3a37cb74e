severity: 'earlyEnd.certainty == "possible" ? "warning" : "error"'
meaning: harm
confidence: high
for: { earlyEnd: earlyEnd }
when: earlyEnd.cause == "deadline"
say: >-
  {{earlyEnd.limit == "" ? "this check is made once" : "this step gives up after " + earlyEnd.limit}}, but
  {{earlyEnd.awaited}}: the plan {{earlyEnd.certainty == "possible" ? "may" : "will"}} {{earlyEnd.skipsNode ? "skip the node" :
  "stop here"}}{{earlyEnd.leaves == "" ? "" : ", and leave " + earlyEnd.leaves}}
identity: '{{earlyEnd.step}} {{earlyEnd.limit}}'
blame:
  earlyEnd: 'ends too early'
why: |
  A deadline is shorter than what it waits for. The step fails although nothing is wrong, and the later steps, such as the
  uncordon, do not run. They are still simulated, so the report also shows what follows once the deadline is raised.
fix:
  - Raise the timeout, or the number of attempts.
  - when: earlyEnd.howToState != ""
    say: '{{earlyEnd.howToState}}'
unless: |
  The deadline is at least the shortest duration that premortem assumes, and the input shows no longer one.
sources:
  - https://kubernetes.io/docs/reference/kubectl/generated/kubectl_wait/
