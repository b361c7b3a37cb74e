const INVENTORY = `apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker, count: 20, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: case }
spec:
  steps:
`;

/** The files of a new rule: a working example with a bad and a good case that pass. */
export const RULE_TEMPLATE: Readonly<Record<string, string>> = {
  'rule.yaml': `# List the available relations and fields: premortem rules --relations. Run the cases: premortem test FOLDER
severity: warning          # error: the plan must not start; warning: the meaning decides; info: a note
meaning: harm              # harm: something breaks or may break; doubt: something is unknown; advice: the verdict stays
confidence: low            # high, medium or low: how reliable the sources are
for: { step: step }
when: step.action == "drain" && step.atOnce > 1
say: "{{step.atOnce}} nodes are drained at once"
blame:
  step: more than one at once
why: |
  More nodes are drained at once than we allow. The first sentence states what the rule detects. Then explain the
  mechanism, so that an on-call engineer can decide whether it applies.
fix: |
  The one change that prevents it.
unless: |
  When it does not apply.
sources:
  - https://example.org/our-runbook
`,
  'bad.yaml': `# The smallest plan that triggers the rule; the line of the first blame entry is marked. Timing can be tested too: # at 9m10s: dns-resolution, worker-*, 26m to 30m
${INVENTORY}    - { id: drain, action: drain, nodes: [worker-1, worker-2], flags: { ignoreDaemonsets: true }, duration: 2m } # <-
    - { id: back, action: uncordon, nodes: [worker-1, worker-2] }
`,
  'good.yaml': `# The smallest change that resolves the finding.
${INVENTORY}    - { id: drain, action: drain, node: worker-1, flags: { ignoreDaemonsets: true }, duration: 2m }
    - { id: back, action: uncordon, node: worker-1 }
`,
};
