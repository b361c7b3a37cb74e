/** The published incident as a shell script. The fixes are taken from the output, and pasted into the script unchanged. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyPatch } from 'diff';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readInputs } from '../../src/check.js';
import { proposalsOf } from '../../src/advice/catalogue/registry.js';
import { parseInput } from '../../src/input/read/parse.js';
import { newStepCommands } from '../../src/kubernetes/procedure/paste.js';
import { siteOf } from '../../src/kubernetes/procedure/site.js';
import { defaultNodes } from '../../src/kubernetes/procedure/stages.js';
import { actionsOf } from '../../src/model/plan.js';
import { root } from '../cli/premortem.js';
import { onFiles } from '../maintenance/shop.js';
import { lintPair } from './oracle.js';
import { withSuggestion } from './repair/suggestion.js';
import { long } from '../long.js';

const example = (name) => readFileSync(join(root, 'examples/master-reboot', name), 'utf8');
/** The command that deletes connections needs the addresses, which the report does not give. */
const INVENTORY = example('inventory.yaml').replaceAll(/- name: master-(\d)\n/g, '$&      internalIP: 192.0.2.$1\n');

const reboot = (node) => `ssh ${node} sudo reboot -f
kubectl wait --for=condition=Ready=Unknown node/${node} --timeout=5m
kubectl wait --for=condition=Ready node/${node} --timeout=30m
until etcdctl endpoint health --cluster; do sleep 5; done`;
/** As in the incident, no replacement starts on a node that is still to be rebooted. */
const move = (node) => `kubectl cordon ${node === 'master-1' ? 'master-1 master-2' : node}
kubectl -n kube-system delete pod -l k8s-app=kube-dns --field-selector spec.nodeName=${node}
kubectl wait --for=condition=Ready pod --all -A --timeout=10m`;

const [incident] = readInputs([
  parseInput({ file: 'plan.yaml', text: example('plan.yaml') }),
  parseInput({ file: 'inventory.yaml', text: INVENTORY }),
]).pairs;
const WRITTEN = new Map(incident.plan.steps.map(({ id, action, nodes }) => [id, (action === 'reboot' ? reboot : move)(nodes.names[0])]));

const scriptOf = (lines) => ['#!/bin/bash', 'set -e', ...lines, ''].join('\n');
const SCRIPT = scriptOf(WRITTEN.values());
const run = (text, ...args) => onFiles({ 'run.sh': text, 'c.yaml': INVENTORY }, ...args, 'run.sh', '--inventory', 'c.yaml').stdout;

function expectCured(text, fix) {
  const { findings } = JSON.parse(run(text, 'lint', '-f', 'json'));
  const left = findings.filter(({ rule, severity }) => severity !== 'info' && /^(?:input\/|outage\/dns)/.test(rule));
  assert.equal(
    left.map(({ rule, severity }) => `${severity} ${rule}`),
    [],
    fix,
  );
}

test('the commands that lint prints remove the DNS outage', () => {
  const report = run(SCRIPT, 'lint');
  assert.match(report, 'error[outage/dns-resolution]');
  const commands = report.split('\nMore:')[0].match(/(?<=^ +\$ ).*/gm);
  expectCured(scriptOf([...commands, ...WRITTEN.values()]), commands.join());
});

long(test)('the lines that fix suggests remove the DNS outage', () => {
  const printed = run(SCRIPT, 'fix', '--mitigate');
  const written = applyPatch(SCRIPT, printed.slice(printed.indexOf('--- a/')));
  expectCured(withSuggestion(written, printed), printed);
});

long(test)('so do the commands of every other change that prevents the outage in the plan', () => {
  const { timeline } = lintPair(incident);
  const { behind } = proposalsOf(incident, timeline);
  const fixes = timeline.counterfactuals.filter(({ kind, remains }) => kind === 'step' && !('dns-resolution' in remains));
  assert.ok(fixes.length >= 4);
  assert.ok(fixes.some(({ change }) => change.startsWith("delete the member's connections")));
  for (const fix of fixes) {
    const { plan, inventory } = behind(fix);
    const site = siteOf(inventory, plan);
    const commandsOf = (step) => WRITTEN.get(step.id) ?? newStepCommands(step, defaultNodes(step, inventory, site, undefined), site);
    expectCured(scriptOf(actionsOf(plan.steps).flatMap(commandsOf)), fix.change);
  }
});

test.run();
