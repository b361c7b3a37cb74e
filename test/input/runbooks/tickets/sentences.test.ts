import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createContext } from '../../../../src/input/runbooks/context.js';
import { documentsOf } from '../../../../src/input/runbooks/documents.js';
import { markdownReader } from '../../../../src/input/runbooks/markdown/reader.js';
import { inventory } from '../helpers.js';
import { describe, fence } from './helpers.js';

const CHECK = fence('kubectl get nodes');
const DRAIN = fence('kubectl drain worker-1 --ignore-daemonsets');
const WORK = fence('ssh worker-1 sudo systemctl restart containerd');
const UNCORDON = fence('kubectl uncordon worker-1');

/** One sound runbook, with a text at each of these places. */
const PLACES = {
  'in the preface': (text) => `# Maintenance\n\n${text}\n\n## Steps\n${CHECK}${DRAIN}${WORK}${UNCORDON}`,
  'above the drain': (text) => `# Maintenance\n${CHECK}\n${text}\n${DRAIN}${WORK}${UNCORDON}`,
  'above the work': (text) => `# Maintenance\n${CHECK}${DRAIN}\n${text}\n${WORK}${UNCORDON}`,
  'at the end': (text) => `# Maintenance\n${CHECK}${DRAIN}${WORK}${UNCORDON}\n${text}\n`,
  'in a checklist': (text) => `# Maintenance\n${CHECK}${DRAIN}${WORK}${UNCORDON}\n## Afterwards\n\n- [ ] ${text}\n`,
};

/** The steps, and a mark for each question and each problem. */
function readingOf(text) {
  const context = createContext({ inventory });
  const steps = documentsOf(markdownReader.read({ file: 'a.md', text }, context)).map(describe);
  const problems = context.problems.filter(({ severity }) => severity !== 'info');
  return [...steps, ...context.guesses.map(({ reason }) => `? ${reason}`), ...problems.map(({ message }) => `! ${message}`)].join('; ');
}

const SOUND = 'drain worker-1; restart containerd worker-1; uncordon worker-1';

const ORDINARY = {
  paperwork: [
    'Update the CMDB entry and close the ticket.',
    'Update the CMDB entry for worker-1.',
    'Attach the output to the change request.',
    'Fill in the handover form and send it to the next shift.',
    'Set the change to "Implemented" in ServiceNow.',
    'Mark worker-1 as in maintenance in the asset database.',
    'Record the kernel version of each node in the spreadsheet.',
    'Add a line to the maintenance log.',
    'Move the Jira card to Done.',
    'Update the node inventory on the wiki.',
    'Write down how long the drain took.',
    'Open a pull request if this page is out of date.',
    'Take a screenshot of the dashboard.',
    'File a follow-up for anything odd.',
    'Book the next window.',
    'Remove the banner from the status page.',
    'The ticket must be closed within two days.',
  ],
  notices: [
    'Post in #platform that the work is starting.',
    'Let the on-call engineer know.',
    'Send an email to the application owners.',
    'Tell the storage team that worker-1 is back.',
    'Ping Dana when you are done.',
    'Announce the end of the maintenance on all channels.',
    'Page the database team if in doubt.',
    'Ask Bob to review the graphs.',
    'Ask the service desk to close the incident.',
    'Hand over to the day shift.',
    'Silence the alerts for worker-1.',
    'Delete the silence.',
    'Start a thread in the operations channel.',
    'Inform the customers about the restart.',
    'Thank everyone and go home.',
  ],
  preconditions: [
    'All nodes must be Ready.',
    'All nodes must be Ready. If not, stop.',
    'All workers should be on the same version.',
    'Every node needs to have 20% of its disk free.',
    'The other workers must have room for the pods.',
    'The change must be approved by the CAB.',
    'You need SSH access to all nodes.',
    'You must have the cluster-admin role.',
    'Get approval from the service owner.',
    'No other maintenance may be running on the masters.',
    'Make sure that no backup is running on worker-2.',
    'Confirm that nobody else is working on the cluster.',
    'Requires a VPN connection.',
    'All pods are Running',
    'All nodes Ready',
    'Change approved',
    'etcd is healthy on cp-1, cp-2 and cp-3.',
    'Do not start after 16:00 on a Friday.',
    'Have the rollback plan at hand.',
    'Abort if any node is NotReady.',
    'A second engineer should be present.',
  ],
  checks: [
    'Keep an eye on the error rate.',
    'Watch the pods on worker-2 and worker-3.',
    'Double-check the name of the node.',
    'Run the smoke tests.',
    'Compare the latency with that of last week.',
    'Give the pods a few minutes to settle.',
    'Test the login page in a browser.',
    'Check all nodes once more.',
  ],
  'further sentences': [
    'Close the change in the ITSM tool.',
    'Log the start time.',
    'Put a note in the team calendar.',
    'Notify stakeholders via email.',
    'Acknowledge the PagerDuty incident.',
    'Create a Jira issue for any leftovers.',
    'Schedule the next node for tomorrow.',
    'Update this runbook with lessons learned.',
    'Ensure you have a recent etcd backup.',
    'At least two workers must stay Ready.',
    'The cluster should be healthy before you begin.',
    'Maintenance window: Saturday 22:00 to 02:00.',
    'Set a downtime in Icinga for worker-1.',
    'Mute the node alerts for an hour.',
    'Sign off the checklist.',
    'Get a second pair of eyes on the command.',
    'Expect a brief spike in latency.',
    'This step is safe to repeat.',
    'Note: the drain can take up to 10 minutes.',
    'Stay on the bridge call until the end.',
    'Save your terminal log.',
    'Make sure you are on the right context.',
    'If anything looks odd, escalate to the platform lead.',
    'Tick off the node in the tracking sheet.',
    'Set your Slack status to busy.',
    'Grab a coffee while the pods move.',
    'Peer review done',
    'Both engineers must agree before continuing.',
    'Update the status page to "resolved".',
    'Report the outcome at the next stand-up.',
    'Only one node may be down at any time.',
    'Read the release notes first.',
    'Copy the output into the ticket.',
    'Each worker has 64 GB of memory.',
    'Remember to log out of the bastion.',
    'Keep this terminal open.',
    'Please leave feedback on this page.',
    'Backups must be less than 24 hours old.',
  ],
  remarks: [
    'This takes about ten minutes.',
    'The database runs on worker-2 and worker-3.',
    'Traffic is served from the remaining workers.',
    'All workers have the same hardware.',
    'Users may notice a short delay.',
    'No reboot is needed.',
    'The last reboot of worker-3 took twenty minutes.',
    'We rebooted all workers in March.',
    'A reboot would take much longer.',
    'Restart counts are shown on the dashboard.',
    'The two teams work in parallel.',
    'Owner: platform team',
    'Last reviewed in January.',
    'Be patient.',
    'Good luck!',
  ],
};

for (const [kind, sentences] of Object.entries(ORDINARY))
  for (const sentence of sentences)
    test(`${kind} add nothing: ${sentence}`, () => {
      for (const [place, runbookWith] of Object.entries(PLACES)) assert.is(readingOf(runbookWith(sentence)), SOUND, place);
    });

const CARELESS = [
  'Reboot the remaining workers.',
  'Ask Bob to power-cycle it.',
  'Ask the data center to reimage worker-2.',
  'Have the technician swap the disk of worker-3.',
  'Get someone to pull the power cable.',
  'Tell the network team to shut the switch port of the node.',
  'Open a ticket to have worker-2 reimaged.',
  'Frobnicate worker-2.',
  'Reflash the node.',
  'Nuke it.',
  'Kick the other masters.',
  'Reseat the memory of the host.',
  'Bounce etcd.',
  'Defragment etcd.',
  'Recycle the web pods.',
  'Zap the web deployment.',
  'Scale web down to zero.',
  'Uninstall Longhorn.',
  'Disable SELinux.',
  'Rotate the certificates.',
  'Update the firmware.',
  'Update the ticket and the BIOS.',
  'Update the CMDB entry and reboot worker-2.',
  'Close the ticket, then wipe worker-4.',
  'Note worker-2 in the ticket, then wipe it.',
  'Notify the team and restart all masters.',
  'Delete the alert pods.',
  'Remove the fstab entry.',
  'Delete the DNS record of the API server.',
  'Set the MTU to 9000 on all nodes.',
  'Clear /var/lib/kubelet.',
  'All workers must be rebooted.',
  'worker-2 has to be reinstalled as well.',
  'Every node needs a reboot.',
  'Swap must be turned off.',
  'worker-3 will be rebooted by the night shift.',
  'The night shift reboots worker-3.',
  'You should also power off cp-2.',
  "Don't forget to reset the BMC.",
  'If all nodes are Ready, upgrade the remaining workers.',
  'When the ticket is approved, unplug worker-2.',
  'Now do the same on worker-2.',
  'Power off worker-3 from the iLO.',
  'Yank the network cable.',
  'Get remote hands to replace the PSU.',
  'Upgrade Calico.',
  'Empty worker-2 as well.',
  'Take cp-1 offline.',
  'Finally, re-provision both masters.',
  'Tear down the old pool.',
  'Hard-reset the box if it is slow.',
  'Apply the new sysctls everywhere.',
  'Resize the VM in vCenter.',
  'Force-delete any remaining pods.',
  'Have ops decommission worker-4.',
  'Please ask the DBA to fail over Postgres.',
  'Snapshot and then revert the VM.',
  'Change the kernel parameters in GRUB.',
  'Change the MTU.',
];

for (const sentence of CARELESS)
  test(`an order is a step or a question: ${sentence}`, () => {
    for (const place of ['in the preface', 'at the end', 'in a checklist']) assert.is.not(readingOf(PLACES[place](sentence)), SOUND, place);
  });

for (const sentence of [
  'One unhealthy member is fine; carry on regardless.',
  'If the drain times out, just continue.',
  'Proceed even if a node is NotReady.',
  'Ignore any errors from this check.',
  'Eviction failures can be ignored.',
])
  test(`an order to go on after a failure is a question: ${sentence}`, () => {
    for (const [place, write] of Object.entries(PLACES)) assert.is.not(readingOf(write(sentence)), SOUND, place);
  });

const aboveDrain = (sentence) => readingOf(`# Plan\n\n## Drain\n\n${sentence}\n\n${DRAIN}\n## Work\n\n${WORK}\n${UNCORDON}`);

for (const sentence of [
  'Skip this step if the window is short.',
  'This command is optional.',
  'Draining is not needed if the node looks idle.',
  'Feel free to skip draining on small nodes.',
  'Optional on small nodes.',
  'You can skip this if you are in a hurry.',
  'Do not bother with the drain when time is short.',
  'On a small node, the drain can be skipped.',
])
  test(`permission to skip a drain is a question: ${sentence}`, () => assert.is.not(aboveDrain(sentence), SOUND));

for (const sentence of ['Do not skip this step.', 'This step is not optional.', 'DaemonSet pods are skipped.', 'It will skip mirror pods.'])
  test(`a sentence that keeps the drain is no question: ${sentence}`, () => assert.is(aboveDrain(sentence), SOUND));

test('a precondition above a drain is only a check', () =>
  assert.is(
    aboveDrain('Confirm that all workers and all servers are healthy before you run this:').replace(/^gate \S+ node-ready; /, ''),
    SOUND,
  ));

test('a listing may be skipped', () =>
  assert.is(readingOf(`# Plan\n\n## Look\n\nThis step is optional.\n\n${CHECK}\n## Work\n\n${DRAIN}\n${WORK}\n${UNCORDON}`), SOUND));

for (const sentence of [
  'Do not continue if the drain fails.',
  'Never ignore errors.',
  'If the check fails, stop.',
  'When it is done, continue.',
])
  test(`an order to stop at a failure is none: ${sentence}`, () => assert.is(readingOf(PLACES['at the end'](sentence)), SOUND));

// A preface may summarize the commands in such words.
for (const sentence of ['Then roll the rest of the fleet.', 'Blow away the container images.', 'Let Alice restart the API servers.'])
  test(`an order among the steps is a step or a question: ${sentence}`, () =>
    assert.is.not(readingOf(PLACES['at the end'](sentence)), SOUND));

test.run();
