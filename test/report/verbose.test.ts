import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Report } from '../../src/model/report.js';
import type { Impact } from '../../src/model/timeline.js';
import { groupsOf } from '../../src/report/findings/grouping.js';
import { verbose } from '../../src/report/formats/verbose.js';
import { sentence } from '../../src/report/sections/verdict.js';
import { at, change, finding, impact, plain, report, sourcesOf, step, timeline } from './build.js';
import { long } from '../long.js';

const test = suite('verbose');

const sources = sourcesOf({ 'plan.yaml': 'kind: ChangePlan\nspec:\n  steps: []\n', 'inventory.yaml': 'kind: ClusterInventory\n' });
const shown = (one: Report, columns = 100) => verbose(one, sources, plain(columns));
const lastLine = (one: Report) => shown(one).trimEnd().split('\n\n').at(-1)!.replaceAll('\n', ' ');
const here = { place: at('plan.yaml', '1:1+4'), label: 'here' } as const;
const dns = finding('outage/dns-resolution', 'DNS lookups fail', [here], { plan: 'patch', cluster: 'prod-b', impacts: [0] });
const steps = [step('reboot', 'reboot', 0, 60)];
const hit = timeline({ steps, impacts: [impact('dns-resolution', 60, 600)] });

test('a NO IMPACT PREDICTED verdict states what was simulated and which facts are missing', () => {
  assert.is(
    lastLine(report([], [timeline({ steps })])),
    'NO IMPACT PREDICTED: 1 of 1 plan step simulated; all scenarios; 1 of 13 rules need more data.',
  );
  assert.match(lastLine(report([], [timeline()])), 'NO IMPACT PREDICTED: 0 of 0 plan steps simulated; no step was simulated;');
  const partly = (scope: object) => timeline({ steps, scope: { assignments: 2, timings: 1, exhaustive: false, ...scope } });
  assert.match(lastLine(report([], [partly({ bound: 'pairs of choices only' })])), '; sampled scenarios;');
  assert.match(lastLine(report([], [partly({ runs: 256 })])), '; sampled 256 scenarios;');
  const unknown = finding('input/unknown', 'a rule needs the mode', [here], {
    severity: 'info',
    cluster: 'prod-b',
    missing: { fact: 'mode' },
  });
  assert.match(lastLine(report([unknown], [timeline()])), /^NO IMPACT PREDICTED: .*1 of 13 rules need more data/);
});

test('the verdict mentions predicted impacts whose findings are suppressed or that no rule reports', () => {
  assert.match(lastLine(report([], [hit])), 'REVIEW FIRST: an impact is predicted, but the rule outage/dns-resolution is turned off');
  const apart = (disabled: boolean) => [
    {
      finding: { ...dns, plan: hit.plan, cluster: hit.cluster },
      suppression: {
        by: 'config' as const,
        rules: [dns.rule],
        reason: 'x',
        place: dns.evidence[0].place,
        ...(disabled && { disabled: true as const }),
      },
    },
  ];
  assert.match(lastLine({ ...report([], [hit]), suppressed: apart(false) }), 'ONLY ACCEPTED RISKS: 1 ');
  assert.match(
    lastLine({ ...report([], [hit]), suppressed: apart(true) }),
    'REVIEW FIRST: an impact is predicted, but the rule outage/dns-resolution is turned off',
  );
  const one = report([], [timeline()]);
  assert.match(
    lastLine({ ...one, suppressed: [{ ...apart(false)[0], finding: finding('a/b', 'a hazard', [here]) }] }),
    'ONLY ACCEPTED RISKS: 1 known hazard.',
  );
});

test('the verdict is DO NOT START for an error, and asks for acceptance if there are only warnings', () => {
  assert.is(
    lastLine(report([dns], [hit])),
    'DO NOT START: DNS lookups fail for about 9m. 1 error; 1 of 1 plan step simulated (all scenarios).',
  );
  assert.match(
    lastLine(report([{ ...dns, severity: 'warning' }], [hit])),
    'REVIEW FIRST: DNS lookups fail for about 9m. 0 errors, 1 warning; 1 of 1 plan step simulated (',
  );
  assert.match(lastLine(report([{ ...dns, severity: 'info' }], [hit])), 'NO IMPACT PREDICTED: ');
});

test('the share of DNS lookups that fail after retries is shown only if retries help', () => {
  const failing = (least: number) =>
    shown(
      report(
        [dns],
        [timeline({ impacts: [{ ...impact('dns-resolution', 60, 600), fraction: 2 / 3, afterRetries: { least, most: 2 / 3 } }] })],
      ),
    );
  assert.match(failing(4 / 9), 'with retries ~44% to 2 of 3 lookups still fail');
  assert.not.match(failing(2 / 3), 'after retries');
});

test('a verdict that depends on an unknown fact names the fact and its safe value', () => {
  const pivots = [
    {
      fact: 'mode of reboot-a',
      place: here.place,
      assumed: 'abrupt',
      values: [
        { value: 'graceful', worst: 0, error: false },
        { value: 'abrupt', worst: null, error: true },
      ],
    },
  ];
  assert.match(
    lastLine(report([dns], [{ ...hit, pivots }])),
    'DO NOT START: DNS lookups fail for about 9m. No error is predicted if mode of reboot-a is graceful. 1 error;',
  );
  assert.match(
    lastLine(report([{ ...dns, severity: 'warning', conditions: ['mode of reboot-a is graceful'] }], [{ ...hit, pivots }])),
    'START ONLY IF mode of reboot-a is graceful. Also review: DNS lookups fail for about 9m. 0 errors, 1 warning',
  );
  const ruled = finding('etcd/no-backup', 'no backup', [here], { plan: 'patch', cluster: 'prod-b' });
  assert.match(lastLine(report([dns, ruled], [{ ...hit, pivots }])), 'DO NOT START: DNS lookups fail for about 9m. 2 errors');
});

test('findings outside the plans do not claim that no plan was simulated', () => {
  const all = report([dns, finding('input/ignored', 'something else', [here], { severity: 'info' })], [hit, timeline({ plan: 'another' })]);
  const verdicts = groupsOf(all).map((group) => sentence(group, all));
  assert.match(verdicts.join('\n'), /^Outside the plans: NO IMPACT PREDICTED: 0 errors/m);
  assert.not.match(verdicts.join('\n'), /NO VERDICT/);
});

test('input that could not be read is never called safe', () => {
  const syntax = finding('input/syntax', 'this is not YAML', [here]);
  assert.match(lastLine(report([syntax], [], { invalid: true })), 'NO VERDICT: plan.yaml is invalid. 1 error');
  assert.match(lastLine(report([], [timeline()], { invalid: true })), 'NO VERDICT: the input is invalid. 0 errors');
  assert.match(
    lastLine(report([dns], [hit], { invalid: true })),
    'NO VERDICT: the input is invalid. Also found: DNS lookups fail for about 9m. 1 error',
  );
  assert.match(
    lastLine(report([], [])),
    'NO VERDICT: no plan was found (try premortem drainable or premortem waves, or use --run or --drill). 0 errors',
  );
});

test('without a timeline, findings are shown as code frames', () => {
  assert.is(
    shown(
      report([finding('input/syntax', 'this is not YAML', [{ place: at('plan.yaml', '2:5+1'), label: 'a value was expected' }])], [], {
        invalid: true,
      }),
    ).split('\n\n')[0],
    ['error[input/syntax]: this is not YAML', '  --> plan.yaml:2:5', '   2 | spec:', '     |     ^ a value was expected'].join('\n'),
  );
});

test('the inferred facts of a cluster are listed once, however many plans are simulated on it', () => {
  const plans = ['patch', 'drill: lost', 'drill: gone'].map((plan) => ({ ...timeline(), plan }));
  const beliefs = [{ text: 'one thing', places: [] }];
  const text = shown({ ...report([], plans), believed: [{ cluster: 'prod-b', beliefs }] });
  assert.is(text.match(/^inferred: one thing$/gm)?.length, 1, text);
  const other = {
    ...report([], [timeline(), { ...timeline(), cluster: 'prod-c' }]),
    believed: [
      { cluster: 'prod-b', beliefs },
      { cluster: 'prod-c', beliefs },
    ],
  };
  assert.is(shown(other).match(/^inferred: one thing$/gm)?.length, 2, 'each cluster has its own');
});

test('the header lists inferred facts even without findings', () => {
  const text = shown(
    report([], [timeline()], {
      believed: [
        { cluster: 'prod-b', beliefs: [{ text: 'one thing', places: [] }] },
        { cluster: 'other', beliefs: [{ text: 'not this', places: [] }] },
      ],
    }),
  );
  assert.match(text, /^Plan patch on prod-b: 0 steps, 44 nodes, about 26m\ninferred: one thing\nT\+ is /);
  assert.not.match(text, 'not this');
  assert.not.match(text, '~');
});

test('a plan longer than its window says by how much', () => {
  assert.match(shown(report([], [timeline({ window: { duration: 1_200_000 } })])), 'about 26m, 6m more than its 20m window');
});

test('direct and indirect causes are shown only inside their outage', () => {
  const cause = finding('a/cause', 'the cause itself', [{ place: at('inventory.yaml', '1:1+4'), label: 'it is this' }], { causeOf: [0] });
  const deeper = finding('a/deeper', 'deeper still', [{ place: at('inventory.yaml', '1:7+7'), label: 'below it' }], { causeOf: [1] });
  const text = shown(report([dns, cause, deeper], [hit]));
  assert.match(text, /it is this {2}\[a\/cause\]/);
  assert.match(text, /below it {2}\[a\/deeper\]/);
  assert.not.match(text, 'the cause itself');
  assert.match(text, '\n1 error;');
});

test('findings that only cause each other, or a missing outage, are still shown', () => {
  const loop = [
    finding('a/one', 'first of a loop', [here], { causeOf: [1] }),
    finding('a/two', 'second of a loop', [here], { causeOf: [0] }),
    finding('a/three', 'cause of nothing', [here], { causeOf: [77] }),
  ];
  const text = shown(report(loop, [hit]));
  for (const { message } of loop) assert.match(text, message);
});

test('a cause of two outages is shown once', () => {
  const second = finding('outage/node-not-ready', 'nodes are NotReady', [{ place: at('plan.yaml', '2:1+4'), label: 'there' }], {
    plan: 'patch',
    cluster: 'prod-b',
  });
  const cause = finding('a/cause', 'both', [{ place: at('inventory.yaml', '1:1+4'), label: 'it is this' }], { causeOf: [0, 1] });
  const text = shown(report([dns, second, cause], [hit]));
  assert.is(text.split('it is this').length, 2);
  assert.match(text, 'also caused by [a/cause], shown above');
});

test('each of several plans gets its own verdict, followed by an overall one', () => {
  const other = timeline({ plan: 'second' });
  const text = shown(report([dns, finding('input/schema', 'belongs to none', [here])], [hit, other]));
  assert.match(text, 'DO NOT START: DNS lookups fail for about 9m.\n1 error; 1 of 1 plan step simulated (');
  assert.match(text, 'NO IMPACT PREDICTED: ');
  assert.match(text, 'belongs to none');
  assert.match(
    text.trimEnd().split('\n\n').at(-1)!,
    /^DO NOT START: [^]*1 of 2 plans has this verdict.\n2 errors, 1 of 13 rules need more data/,
  );
  assert.match(lastLine(report([], [timeline(), other])), /^NO IMPACT PREDICTED: 2 of 2 plans/);
});

test('lists at most eight mitigations, the most effective first, with the remaining impact and whether they fit the window', () => {
  const counterfactuals = [
    change('a setting', {
      removes: [0],
      remains: { 'dns-resolution': 300_000 },
      residues: [{ impacts: [0], share: 0.5, longest: 300_000 }],
      fits: true,
    }),
    change('an inserted step', { kind: 'step', removes: [0], fits: false, adds: 2_400_000 }),
    change('an inserted wait', { kind: 'step', removes: [0], fits: false, likelyFits: true, adds: 60_000 }),
    ...Array.from({ length: 8 }, (_, i) => change(`more ${i}`, { shortens: [0], remains: { 'dns-resolution': 45_000 } })),
    ...Array.from({ length: 7 }, (_, i) => change(`useless ${i}`, { helps: false })),
  ];
  const text = shown(report([dns], [{ ...hit, window: { duration: 1_800_000 }, counterfactuals }]));
  assert.match(
    text,
    /the plan as written +<= 9m +(?:yes|no)\n +A an inserted wait +you +none +likely, \+1m\n +B an inserted step +you +none +no, \+40m\n +C a setting +you +<= 5m +yes\n +D more 0 +you +<= 45s +none\n/,
  );
  assert.match(text, '  and 3 more that help\n');
  assert.match(text, /DOES NOT HELP {2}useless 0; .*useless 4; and 2 more/);
  assert.match(text, '(availability verified by simulation): an inserted wait');
});

test('a drain is not advised for the stale flows of a few clients', () => {
  const reportFor = (kind: Impact['kind'], more: Partial<Impact>) => {
    const outage = finding(`outage/${kind}`, 'x', [here], {
      plan: 'patch',
      cluster: 'prod-b',
      impacts: [0],
      remediation: 'Drain it first.',
    });
    return shown(report([outage], [timeline({ steps, impacts: [impact(kind, 60, 120, more)] })]));
  };
  assert.match(reportFor('service-unreachable', {}), 'Fix: Drain it first.');
  assert.not.match(reportFor('dns-resolution', { fraction: 0, pinned: true }), 'Fix:');
});

test('a mitigation that improves no column of the table gets no row', () => {
  const shorter = { shortens: [0], remains: { 'dns-resolution': 45_000 } };
  const longer = { shortens: [0], remains: { 'dns-resolution': 580_000 } };
  const text = shown(report([dns], [{ ...hit, counterfactuals: [change('worse by 40s', longer), change('better', shorter)] }]));
  assert.match(text, /A better /);
  assert.not.match(text, 'worse by 40s');
  assert.match(text, '  and 1 more that help\n');
});

test('ranks the fix for the most severe error first, even if another fix removes more errors', () => {
  const unreachable = [10, 20, 30].map((at) => impact('service-unreachable', at, at + 5));
  const counterfactuals = [
    change('pods for Services', { kind: 'step', removes: [1, 2, 3], remains: { 'dns-resolution': 540_000 } }),
    change('a budget for DNS', { removes: [0], remains: { 'service-unreachable': 5_000 } }),
  ];
  const text = shown(report([dns], [{ ...hit, impacts: [...hit.impacts, ...unreachable], counterfactuals }]));
  assert.match(text, /A a budget for DNS [^]*\n {2}B pods for Services /);
});

test('a mitigation with a trade-off says what it removes and what gets worse', () => {
  const evicted = impact('pod-eviction', 300, 1140);
  const counterfactuals = [
    change('tolerate longer', {
      removes: [1],
      remains: { 'dns-resolution': 540_000, 'workload-below-budget': 15_000 },
      worsens: ['workload-below-budget'],
      helps: false,
    }),
    change('useless', { leaves: [0, 1], helps: false }),
  ];
  const text = shown(report([dns], [{ ...hit, impacts: [...hit.impacts, evicted], counterfactuals }])).replace(/\s+/g, ' ');
  assert.match(
    text,
    'DOES NOT HELP tolerate longer (better: evictions none, as written <= 14m; but worse: PDB <= 15s, as written none); useless ',
  );
});

test('unknown facts that change the verdict are listed first, and only three in full', () => {
  const pivot = (fact: string, worst: (number | null)[], errors: boolean[]) => ({
    fact,
    place: here.place,
    assumed: 'x',
    values: worst.map((each, i) => ({ value: `v${i}`, worst: each, error: errors[i]! })),
  });
  const pivots = [
    pivot('small', [0, 60_000], [true, true]),
    pivot('endless', [0, null], [true, true]),
    pivot('flips', [0, 10_000], [false, true]),
    pivot('tiny', [0, 20_000], [true, true]),
    pivot('none', [60_000, 60_400], [true, true]),
  ];
  const text = shown(report([dns], [{ ...hit, pivots }]));
  assert.ok(text.indexOf('flips:') < text.indexOf('endless:') && text.indexOf('endless:') < text.indexOf('small:'));
  assert.match(text, 'and 1 more fact on which the outcome depends');
  // A fact that does not change the output is not reported as missing.
  const alike = shown(report([dns], [{ ...hit, pivots: pivots.slice(-1) }]));
  assert.not.match(alike, 'UNKNOWN FACTS');
  assert.not.match(alike, 'missing');
});

test("the suggested check for a moved DNS pod uses the command for the node's kube-proxy mode", () => {
  const steps = [
    step('stop', 'reboot', 0, 60),
    step('move', 'evict', 60, 120, [], { replacement: { ip: '10.0.0.9' } }),
    step('again', 'reboot', 120, 180),
  ];
  const gate = (mode: string | undefined, ip: string) => {
    const moved = steps.map((one) => (one.id === 'move' ? { ...one, step: { ...one.step, replacement: { ip } } } : one));
    return shown(
      report(
        [dns],
        [
          timeline({
            steps: moved,
            ...(mode !== undefined && { kubeProxyMode: mode }),
            impacts: [impact('dns-resolution', 60, 600, { class: {} })],
          }),
        ],
      ),
    );
  };
  assert.match(
    gate(undefined, '10.0.0.9'),
    /BEFORE STEP 3 \(again\) {2}`kubectl get endpoints` shows only the API state[^$]*ipvsadm[^$]*\$ iptables-save -t nat \| grep -cF '10\.0\.0\.9:53'/,
  );
  assert.not.match(gate('none', '10.0.0.9'), 'BEFORE STEP');
  assert.match(gate('ipvs', '10.0.0.9'), "$ ipvsadm -Ln | grep -cF '10.0.0.9:53'");
  assert.match(gate('nftables', 'fd00::9'), "$ nft list table ip6 kube-proxy | grep -cF '[fd00::9]:53'");
  assert.match(gate(undefined, "1'; rm -rf /"), "grep -cF 'NEW-COREDNS-IP:53'");
});

test('a check is suggested before a step only if that step needs an earlier one to have recovered', () => {
  const two = [step('first', 'reboot', 0, 300, ['cp-1']), step('second', 'reboot', 300, 600, ['cp-2'], { at: at('plan.yaml', '9:1+4') })];
  const lost = (...where: string[]) =>
    impact('etcd-no-quorum', 120, 180, {
      cause: where.map((one, n) => ({ at: n * 120_000, event: 'cp-x stops, and its etcd member with it', place: at('plan.yaml', one) })),
    });
  const proof = (...where: string[]) => shown(report([dns], [timeline({ steps: two, impacts: [lost(...where)] })]));
  assert.match(proof('1:1+1', '9:1+4'), 'BEFORE STEP 2 (second)  a Ready node does not imply');
  assert.not.match(proof('1:1+1'), 'BEFORE STEP');
  assert.not.match(proof('9:1+4'), 'BEFORE STEP', 'the only member: what was stopped before it has nothing to do with it');
});

test('suggests the kubelet log for a dead connection and otherwise the node lease, and no check after the last step', () => {
  const two = [step('first', 'reboot', 0, 300, ['cp-1']), step('second', 'reboot', 300, 600, ['cp-2'], { at: at('plan.yaml', '9:1+4') })];
  const gate = (where: string, hazard?: string) =>
    shown(
      report(
        [dns],
        [
          timeline({
            steps: two,
            impacts: [
              impact('node-not-ready', 45, 180, {
                cause: [{ at: 0, event: 'cp-x stops abruptly', place: at('plan.yaml', where), ...(hazard !== undefined && { hazard }) }],
              }),
            ],
          }),
        ],
      ),
    );
  assert.match(gate('1:1+1', 'kubelet/dead-connection-pool'), /BEFORE STEP 2 [^$]*\$ journalctl -u kubelet/);
  assert.match(gate('1:1+1'), /BEFORE STEP 2 [^$]*\$ kubectl -n kube-node-lease get leases/);
  assert.not.match(gate('9:1+4'), 'BEFORE STEP');
});

test('input errors come first, then other errors, then notes, then the verdict', () => {
  const own = { plan: 'patch', cluster: 'prod-b' };
  const slight = { ...dns, ...own, severity: 'info' as const, message: 'a slight outage' };
  const rule = finding('a/hazard', 'a grave hazard', [here], own);
  const unread = finding('input/reference', 'a name that is not there', [here], own);
  const text = shown(report([slight, rule, unread], [hit]));
  const order = ['a name that is not there', 'a grave hazard', 'a slight outage', 'DO NOT START'].map((words) => text.indexOf(words));
  assert.equal(
    order,
    order.toSorted((a, b) => a - b),
  );
  assert.ok(order[0]! >= 0);
});

test('every certainty level is shown with its basis', () => {
  const sure = (certainty: 'certain' | 'likely' | 'possible', exhaustive = true) =>
    shown(
      report(
        [dns],
        [timeline({ impacts: [impact('dns-resolution', 60, 600, { certainty })], scope: { assignments: 1, timings: 1, exhaustive } })],
      ),
    );
  assert.match(sure('certain'), 'certain: in every scenario\n');
  assert.match(sure('certain', false), 'certain: in all sampled scenarios');
  assert.match(sure('likely'), 'likely: with default values and typical durations');
  assert.match(sure('possible'), 'possible: the plan does not rule it out');
  const when = 'every pod lands on cp-a';
  const worst = { from: 60_000, to: 600_000, fraction: 1, when };
  assert.match(
    shown(report([dns], [timeline({ impacts: [impact('dns-resolution', 60, 600, { certainty: 'possible', worst })] })])),
    `possible: when ${when}\n`,
  );
});

test("an event's time in another scenario is not shown as a repetition", () => {
  const gone = (at: number) => [{ at: at * 1000, event: 'a', label: '10.0.0.9 is gone', place: here.place }];
  const worst = { from: 200_000, to: 300_000, fraction: 1, when: 'the drain takes 5s' };
  const also = (certainty: Impact['certainty']) =>
    shown(
      report(
        [{ ...dns, impacts: [0, 1] }],
        [
          timeline({
            impacts: [
              impact('dns-resolution', 60, 90, { cause: gone(30) }),
              impact('dns-resolution', 200, 300, { cause: gone(5), certainty, worst }),
            ],
          }),
        ],
      ),
    );
  assert.match(also('possible'), /\^ T\+30s 10\.0\.0\.9 is gone\n/);
  assert.match(also('likely'), /\^ T\+5s 10\.0\.0\.9 is gone \(again T\+30s\)/);
});

test('labels at one location are merged: prefixes of other labels and untimed duplicates are dropped', () => {
  const cause = [
    { at: 60_000, event: 'a', label: 'stops', place: here.place },
    { at: 90_000, event: 'a', label: 'stops: 21 nodes are stale', place: here.place },
    { at: 120_000, event: 'a', label: 'stops: 21 nodes are stale', place: here.place },
  ];
  const rule = finding('a/cause', 'c', [{ place: here.place, label: 'rebooted here' }], { causeOf: [0], plan: 'patch', cluster: 'prod-b' });
  const text = shown(report([dns, rule], [timeline({ impacts: [impact('dns-resolution', 60, 600, { cause })] })]));
  assert.match(text, '\n     | ^^^^ T+1m stops: 21 nodes are stale (again T+1m30s, T+2m)  [a/cause]\n\n');
  const two = [cause[1]!, { ...cause[0]!, label: 'etcd loses a member' }];
  const both = shown(report([dns], [timeline({ impacts: [impact('dns-resolution', 60, 600, { cause: two })] })]));
  assert.match(both, /T\+1m etcd loses a member\n.*T\+1m30s stops: 21/);
});

test('the worst case is shown only if it extends beyond the whole outage in the headline', () => {
  const two = [impact('dns-resolution', 60, 600), impact('dns-resolution', 600, 900)];
  const within = [two[0]!, { ...two[1]!, worst: { from: 100_000, to: 900_000, fraction: 1, when: 'x' } }];
  assert.not.match(shown(report([{ ...dns, impacts: [0, 1] }], [timeline({ impacts: within })])), 'worst case');
  const beyond = [two[0]!, { ...two[1]!, worst: { from: 600_000, to: 960_000, fraction: 1, when: 'every pod is late' } }];
  assert.match(
    shown(report([{ ...dns, impacts: [0, 1] }], [timeline({ impacts: beyond })])),
    'worst case T+1m to T+16m, all lookups: when every pod is late',
  );
  // Some are hit earlier, and others for as long as the headline says.
  const soon = { ...impact('dns-resolution', 60, 400, { class: { kubeProxyBackend: 'cp-a' } }) };
  const sooner = { ...soon, worst: { from: 30_000, to: 400_000, fraction: 1, when: 'a pod is quick' } };
  assert.match(
    shown(report([{ ...dns, impacts: [0, 1, 2] }], [timeline({ impacts: [...two, sooner] })])),
    'worst case T+30s to T+15m, all lookups: when a pod is quick',
  );
  const later = { ...two[1]!, worst: { from: 1_200_000, to: 1_500_000, fraction: 1, when: 'the step before it takes long' } };
  assert.not.match(shown(report([{ ...dns, impacts: [0, 1] }], [timeline({ impacts: [two[0]!, later] })])), 'worst case');
});

test('a possibly endless continuation is shown as the worst case of a certain outage', () => {
  const endless = impact('dns-resolution', 600, null, { certainty: 'possible' });
  const text = shown(report([{ ...dns, impacts: [0, 1] }], [timeline({ impacts: [impact('dns-resolution', 60, 600), endless] })]));
  assert.match(text, /worst case T\+1m onward, all lookups: cannot be ruled out/);
});

test('adds a note below the headline if most nodes recover early', () => {
  const few = (nodes: number) =>
    shown(
      report(
        [{ ...dns, impacts: [0, 1] }],
        [
          timeline({
            impacts: [
              impact('dns-resolution', 0, 60, { nodes: 30, exact: true }),
              impact('dns-resolution', 60, 600, { nodes, class: { kubeProxyBackend: 'cp-a' } }),
            ],
          }),
        ],
      ),
    );
  assert.match(few(7), 'after T+1m only ~7 of these nodes');
  assert.not.match(few(28), 'of these nodes');
});

test('offsets are shown with clock times if the start time is known', () => {
  const window = { start: '2026-11-24T22:00', duration: 7_200_000 };
  const late = impact('dns-resolution', 60, 70, { worst: { from: 1_370_000, to: 1_630_000, fraction: 1, when: 'x' } });
  const text = shown(report([dns], [timeline({ window, impacts: [late] })]));
  assert.match(text, 'clock time: 22:01\n');
  assert.match(text, 'worst case T+22m50s to T+27m10s (22:22 to 22:27 clock time), all lookups');
});

test('stale Service routing is the last impact column of the mitigation table', () => {
  const impacts = [impact('service-routing-stale', 0, null, { certainty: 'certain' }), impact('dns-resolution', 60, 600)];
  const counterfactuals = [change('a change', { removes: [0, 1] })];
  assert.match(
    shown(report([dns], [timeline({ impacts, counterfactuals })])),
    /who +DNS +routing +extra time\n +the plan as written +<= 9m +no end\n/,
  );
});

test('suppressed findings are counted', () => {
  const one = report([], [timeline()]);
  assert.match(shown({ ...one, summary: { ...one.summary, suppressed: 3 } }), '\n3 suppressed\n');
});

test('every finding is shown, however many are similar', () => {
  const lines = sourcesOf({ 'plan.yaml': 'a line\n'.repeat(40) });
  const stops = (count: number, rule = 'a/b', say = (i: number) => `step-${i} stops cp-${i} too soon`) =>
    verbose(
      report(
        Array.from({ length: count }, (_, i) =>
          finding(rule, say(i), [{ place: at('plan.yaml', `${i + 1}:1+2`), label: '' }], { severity: 'warning', meaning: 'advice' }),
        ),
        [timeline()],
      ),
      lines,
      plain(100),
    );
  assert.is(stops(30).split('too soon').length - 1, 30);
  const letters = (i: number) => `gate ${String.fromCharCode(65 + i)} is gone`;
  assert.is(stops(6, 'a/b', letters).split('is gone').length - 1, 6, 'each says something else');
  assert.is(stops(6, 'input/schema').split('REVIEW FIRST')[0].split('too soon').length - 1, 6, 'each has to be mended');
});

long(test)('ten thousand findings and a cause chain of a thousand links stay quick and short', () => {
  const many = Array.from({ length: 10_000 }, (_, i) =>
    finding('a/b', `finding ${String.fromCodePoint(0x4e00 + i)}`, [{ place: at('plan.yaml', `${(i % 3) + 1}:1+2`), label: '' }], {
      severity: 'warning',
      meaning: 'advice',
    }),
  );
  assert.is(shown(report(many, [timeline()])).split('finding ').length, 10_001);
  const chain = (event: (i: number) => string) => {
    const cause = Array.from({ length: 1000 }, (_, i) => ({ at: i * 1000, event: event(i), place: at('plan.yaml', `${i + 1}:1+2`) }));
    return shown(report([dns], [timeline({ impacts: [impact('dns-resolution', 60, 600, { cause })] })]));
  };
  const text = chain((i) => `event ${String.fromCodePoint(0x4e00 + i)}`);
  assert.ok(text.split('\n').length < 100);
  assert.match(text, 'and 985 more locations');
  const alike = chain((i) => `lets no pod go while 1 of ${i} are ready`);
  assert.is(alike.split('lets no pod go').length, 3, 'what says the same but for figures is counted');
  assert.match(alike, 'and 998 more locations');
});

test('individual flows that never recover do not extend the reported duration of the outage', () => {
  const worst = { from: 80_000, to: 90_000, fraction: 1, when: 'the plan goes on' };
  const impacts = [
    impact('dns-resolution', 1, 0, {
      to: null,
      fraction: 0,
      pinned: true,
      certainty: 'possible',
      worst: { from: 1, to: null, fraction: 0 },
    }),
    impact('dns-resolution', 80, 90, { certainty: 'possible', worst }),
  ];
  const one = finding('outage/dns-resolution', 'names may fail', [here], { impacts: [0, 1] });
  const text = shown(report([one], [timeline({ impacts, window: { duration: 100_000 } })]));
  assert.match(text, /possible: when the plan goes on/);
  assert.not.match(text, /after the window closes/);
});

test('a possible impact that is short or masked by retries is shown as a headline without details', () => {
  const waits = (more: Partial<Impact>) => {
    const impacts = [impact('drain-blocked', 60, 80, { certainty: 'possible', covered: true, ...more })];
    const one = finding('outage/drain-blocked', 'drains may wait', [here], { severity: 'info', impacts: [0] });
    return shown(report([one], [timeline({ impacts })]));
  };
  assert.match(waits({}), /\ninfo\[outage\/drain-blocked\]: drains may wait\n\n/);
  assert.match(waits({ certainty: 'likely' }), /\n {2}likely: .*\n {2}--> plan.yaml/);
  assert.match(waits({ covered: false }), /\n {2}possible: .*\n {2}--> plan.yaml/);
});

test('assumptions that differ only in a name are merged, and list every name only if there are few', () => {
  const text = (count: number) => {
    const names = Array.from({ length: count }, (_, i) => `shop/web-${i}`);
    const assumptions = names.map((name) => ({
      fact: `where the pods of ${name} run`,
      assumed: 'elsewhere',
      why: 'few are taken',
      place: here.place,
      explored: false,
    }));
    const varied = names.map((name) => ({ what: `where the one of ${name} (moved 2) runs`, values: ['a', 'b'], kind: 'fact' as const }));
    return shown(report([], [timeline({ assumptions, varied })])).replace(/\n +/g, ' ');
  };
  assert.match(text(40), 'where the pods of shop/web-0 (and 39 more) run: elsewhere (few are taken)\n');
  assert.match(text(40), 'where the one of shop/web-0 (and 39 more) runs (2)\n');
  assert.match(text(2), 'where the one of shop/web-0 (moved 2) and shop/web-1 (moved 2) runs (2)\n');
});

test.run();
