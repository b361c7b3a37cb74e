/** What authors write around commands. Each sentence is true of the commands that its pattern matches, and orders nothing else. */

export interface Explanation {
  readonly commands: RegExp;
  readonly headings: readonly string[];
  readonly before: readonly string[];
  readonly after: readonly string[];
}

export const EXPLANATIONS: readonly Explanation[] = [
  {
    commands: /kubectl drain/,
    headings: ['Drain', 'Cordon and drain', 'Move the workloads away', 'Evict the pods'],
    before: ['Drain the node:', 'Evict the running pods, so that they start elsewhere:', 'Take the node out of service:'],
    after: [
      'The drain respects PodDisruptionBudgets, so it can take several minutes.',
      '- `--ignore-daemonsets`: skip the pods that a drain cannot evict\n- `--timeout`: stop the drain after this time',
      '> **Note:** `kubectl drain` does not evict static Pods.',
      'Pods that are evicted restart on other nodes.',
      'Do not pass `--force` or `--disable-eviction`.',
    ],
  },
  {
    commands: /\breboot\b/,
    headings: ['Reboot', 'Reboot into the new kernel', 'Restart the machine'],
    before: ['Reboot the machine:', 'Now reboot, and watch the console:', 'The following reboots the host.'],
    after: [
      'A reboot takes about five minutes on our hardware.',
      'The SSH connection closes when the host shuts down.',
      '> **Warning:** never reboot a node that still runs pods.',
      'After the reboot, the kubelet starts by itself.',
    ],
  },
  {
    commands: /systemctl restart/,
    headings: ['Restart the service', 'Apply the change'],
    before: ['Restart the service to load the change:', 'The service must be restarted:'],
    after: ['Containers keep running during the restart.', 'The restart takes a few seconds.'],
  },
  {
    commands: /kubectl uncordon/,
    headings: ['Return to service', 'Uncordon'],
    before: ['Make the node schedulable again:', 'Remove the cordon:'],
    after: ['Pods do not move back after `kubectl uncordon`.', 'The node now accepts new pods.'],
  },
  {
    commands: /\bupgrade\b|apt-get install/,
    headings: ['Upgrade', 'Install the new version'],
    before: ['Install the new version:', 'Run the upgrade:'],
    after: ['The upgrade prints a summary at its end.', 'Minor versions cannot be skipped.'],
  },
  {
    commands: /snapshot|backup/,
    headings: ['Backup', 'Take a backup'],
    before: ['Take a backup first:', 'Save the current state:'],
    after: ['Keep the file for 30 days.'],
  },
  {
    commands: /(?:)/,
    headings: ['Continue', 'Next steps', 'Commands'],
    before: ['Run the following:', 'Paste this into your terminal:', 'Continue with these commands:'],
    after: ['This takes a moment.', 'Record the output in the ticket.', '> **Tip:** use tmux, in case your connection drops.'],
  },
];

export const OUTPUTS = [
  'Example output:\n\n```\nnode/worker-1 cordoned\nevicting pod shop/web-7d9f\nnode/worker-1 drained\n```',
  'Expected output:\n\n```text\nNAME       STATUS   ROLES    AGE    VERSION\nworker-1   Ready    <none>   212d   v1.35.6\n```',
  'You should see something like this:\n\n```\nreboot   system boot  6.8.0-90-generic Tue Dec 15 09:14   still running\n```',
  'Output:\n\n```\nBroadcast message from root:\nThe system will reboot now!\n```',
  'Sample output:\n\n```text\n*** System restart required ***\n```',
];

export const OPENINGS = [
  'This runbook describes a routine maintenance. It takes about an hour.',
  '## When to use this\n\n- Reboot required after a kernel update\n- Certificates expire within 30 days',
  '## Prerequisites\n\n- Permission to drain and reboot nodes\n- Console access, to power-cycle a machine in an emergency',
  '## Roles\n\n| Activity | Platform team | On-call |\n|---|---|---|\n| Upgrade planning | R | I |\n| Change approval | C | A |',
];

export const CLOSINGS = [
  '## See also\n\n- [Upgrade the control plane](upgrade.md)\n- [Restart etcd](etcd.md)',
  '## Troubleshooting\n\n### The drain does not finish\n\nIf the drain times out, find its budget with `kubectl get pdb -A`.',
  '## Notes\n\nA restart of the kubelet does not restart its containers.',
];

/** For a plan that drains and reboots nodes. */
export const ADVICE = '## Good practice\n\n- Reboot nodes outside business hours.\n- Drain only one node at a time.';

/** For a plan that drains nodes. `<node>` is the node that is drained at the failure. */
export const ROLLBACKS = [
  '## Rollback\n\nTo give up, return the node to service:\n\n```bash\nkubectl uncordon <node>\n```',
  '## Rollback\n\nIf the node does not return, keep it drained and read its log:\n\n```bash\nssh <node> sudo journalctl -u kubelet -n 200\n```',
];

/** Sound only if the plan stops when a drain fails. Otherwise the node may still have its pods. */
export const ROLLBACK_OF_DRAINED_NODE =
  "## Rollback\n\nPut the earlier settings back on the drained node:\n\n```bash\nssh <node> 'sudo cp /var/backups/sysctl.conf /etc/sysctl.conf'\n```";
