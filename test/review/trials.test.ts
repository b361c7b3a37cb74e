/** A trial is saved as a step or not at all, and every export names the trials that it assumes. */
import { readFileSync } from 'node:fs';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FORMATS } from '../../src/report/reporters.js';
import { screenOf } from '../../src/review/state.js';
import { server } from '../advice/patches/cluster.js';
import { filesOf, run } from '../engine/decision/cluster.js';
import { INVENTORY } from '../engine/simulate/story.js';
import { reviewOf, talkTo } from './cluster.js';
import { DISPLAY, pressed } from './open.js';
import { html } from '../../src/report/formats/html.js';
import { long } from '../long.js';

const test = suite('review: trials');

const planOf = (...steps) =>
  `apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec:\n  steps:\n${steps.map((step) => `    - { ${step} }\n`).join('')}`;
const FILES = {
  'inventory.yaml': INVENTORY,
  'plan.yaml': planOf(
    'id: reboot, action: reboot, node: master-3, mode: abrupt, duration: 3m',
    'id: evict, action: evict, node: master-1, pods: coredns, duration: 20s',
  ),
};
const RESET = 'set loadBalancers/apiserver-vip/serviceDownAction reset';
const VERSION = 'set nodes/*/kubeProxyVersion v1.20.15';
const read = (file) => readFileSync(file, 'utf8');
const numberOf = (listed, words) => new RegExp(`(\\d+)\\. ${words}`).exec(listed)[1];

long(test)('a saved change of the load balancer is a step of the plan, of its ticket and of its script', async () => {
  let plan;
  await reviewOf(FILES, async ({ host }) => {
    const { say } = await talkTo(host);
    await say(`try ${numberOf(await say('changes'), 'set Action On Service Down')}`);
    assert.match(await say('save'), 'The new step set-serviceDownAction changes the cluster');
    assert.is(await say('yes'), 'written: plan.yaml\n');
    assert.is(read('inventory.yaml'), INVENTORY);
    const ticket = await say('ticket');
    assert.match(ticket, /STEPS\n1\. set-serviceDownAction[^]*serviceDownAction to "reset"/);
    assert.not.match(ticket, /TRIAL|DNS lookups fail/);
    plan = read('plan.yaml');
  });
  assert.match(run({ ...FILES, 'plan.yaml': plan }, 'fix', '--emit', 'shell', '--fail-on', 'error').stdout, /by_hand .*serviceDownAction/);
});

long(test)('a tried version is not saved with the other trials, and its finding stays', () =>
  reviewOf(FILES, async ({ host }) => {
    const { say } = await talkTo(host);
    assert.match(await say(`try ${VERSION}`), /GONE +DNS lookups fail/);
    assert.not.match(await say('save'), 'Type yes');
    await say('try wait 1s after evict');
    assert.match(await say('save'), /NOT SAVED: set nodes[^]*findings stay[^]*\+.*wait-after-evict/);
    assert.is(await say('yes'), 'written: plan.yaml\n');
    assert.match(await say('list'), 'DNS lookups fail');
  }),
);

long(test)('a setting can be tried for a runbook, but is not saved', () =>
  reviewOf(
    { 'inventory.yaml': INVENTORY, 'run.sh': '#!/bin/sh\nssh master-3 reboot -f\n' },
    async ({ host }) => {
      const { say } = await talkTo(host);
      assert.match(await say(`try ${numberOf(await say('changes'), 'set Action On Service Down')}`), 'GONE');
      const answer = await say('save');
      assert.match(answer, /NOT SAVED[^]*run\.sh[^]*tmsh modify/);
      assert.not.match(answer, 'Type yes');
    },
    { inventory: ['inventory.yaml'] },
    'run.sh',
  ),
);

test('replicas and budgets of a snapshot become steps', () => {
  const cluster = filesOf([server('shop/web', [1], { budget: { minAvailable: 1 } })]);
  return reviewOf({ ...cluster, 'plan.yaml': planOf('id: drain, action: drain, node: worker-1') }, async ({ host }) => {
    const { say } = await talkTo(host);
    for (const [trial, step] of [
      ['set workloads/shop/web/replicas 2', /\+.*action: scale/],
      [numberOf(await say('changes'), '(?:relax|set) '), /\+.*workloads\/shop\/Deployment\/web\/budget/],
    ]) {
      assert.match(await say(`try ${trial}`), /GONE .*drain/);
      assert.match(await say('save'), step);
      await say('no');
      await say('drop');
    }
  });
});

test('every export names each trial that it assumes, and no other', () =>
  reviewOf(FILES, async ({ host, start }) => {
    // The script and the style of the page exist only in a build.
    const page = ({ report, sources }) => html(report, sources, DISPLAY, { version: '0', rule: () => undefined });
    const { say } = await talkTo({
      ...host,
      print: (subject, format) => (format === 'html' ? page(subject) : host.print(subject, format)),
    });
    await say(`try ${RESET}`);
    await say('try lose worker-7 at evict');
    for (const command of ['ticket', 'markdown 1', 'card reboot', ...FORMATS.map((format) => `export ${format} out`)])
      for (const shown of ['with', 'without']) {
        await say(shown);
        const text = (await say(command)).replaceAll('\\', '').replace(/\n\+?\s*/g, ' ');
        for (const trial of [RESET, 'lose worker-7 at evict']) assert.is(text.includes(trial), shown === 'with', `${command}: ${trial}`);
        await say('no');
      }
    const patch = screenOf(await pressed(start, `4 + '${VERSION}' enter + '${RESET}' enter x enter`, host)).text;
    assert.match(patch, /^# NOT SAVED: set nodes[^]*\n--- a\/plan\.yaml/);
    assert.not.match(patch, 'a/inventory.yaml');
  }));

test('the tables and the script of a snapshot name the staged patches', () =>
  reviewOf(filesOf([server('shop/web', [1, 2], { kind: 'StatefulSet', budget: { minAvailable: 2 } })]), async ({ host, start }) => {
    const staged = await pressed(start, '7 R', host);
    for (const tab of '678')
      assert.match(screenOf(await pressed(staged, `${tab} c`, host)).text, /^TRIAL: [^]*patch\s+it[^]*for\s+shop\/web/);
    await pressed(staged, 'W y', host);
    assert.match(read('maintain.sh'), /\n# START ONLY IF .*\n# - shop\/web: .*run patches\.sh/);
    const lint = (script) =>
      run({ 'cluster.json': read('cluster.json'), 'maintain.sh': script }, 'lint', 'maintain.sh', 'cluster.json', '-f', 'json');
    const verdictOf = (script) => JSON.parse(lint(script).stdout).verdict;
    assert.equal(verdictOf(read('maintain.sh')), verdictOf(read('maintain.sh').replace(/# START ONLY IF .*\n.*\n/, '')));
  }));

test.run();
