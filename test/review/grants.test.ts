/** The review shows the bound and the scope that it saves, and offers an expiry. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseJustification, withNextExpiry } from '../../src/review/expiry.js';
import { describeGrants, grantOfEntry } from '../../src/review/grants.js';
import { answer, openPlain } from '../../src/review/plain.js';
import { finishPendingWork } from '../../src/review/pending-work.js';
import { folderWith } from '../cli/premortem.js';
import { DISPLAY, hostOf, NO_LISTENER, pressed, screen, stateOf } from './open.js';
import { JOB_CLUSTER, JOB_SCRIPT } from './job-cluster.js';
import { long } from '../long.js';

const test = suite('review: what is granted');

const PLAN = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: one }
spec:
  inventory: cluster.yaml
  steps:
    - { id: drain, action: drain, nodes: [w-2] }
    - { id: back, action: uncordon, nodes: [w-2] }
`;
const EVERYWHERE = 'in every plan, on "small" and any other cluster with this configuration';
const words = (text: string) => text.replaceAll(/\s+/g, ' ');

/** Runs a review of one file in a project, and returns the configuration that it has saved. */
async function savedBy(file: string, review: (host: ReturnType<typeof hostOf>) => Promise<void>) {
  const plan = file === 'patch.sh' ? { [file]: JOB_SCRIPT } : file === 'plan.yaml' ? { [file]: PLAN } : {};
  const { folder, remove } = folderWith({ 'cluster.yaml': JOB_CLUSTER, ...plan });
  // The review of a cluster writes its script to the working directory.
  const home = process.cwd();
  process.chdir(folder);
  const host = hostOf(join(folder, file), file === 'patch.sh' ? { inventory: [join(folder, 'cluster.yaml')] } : {});
  try {
    await review(host);
    return words(readFileSync(join(folder, 'premortem.yaml'), 'utf8'));
  } finally {
    process.chdir(home);
    host.close();
    remove();
  }
}

async function plainSession(host: ReturnType<typeof hostOf>) {
  let plain = { state: await finishPendingWork(openPlain(await host.open().simulate(NO_LISTENER), DISPLAY).state, host) };
  return async (command: string) => {
    const { next, says } = await answer(plain, command, host);
    plain = next;
    return words(says);
  };
}

test('the list of standing risks has the bound, and Tab sets an expiry', async () => {
  const saved = await savedBy('patch.sh', async (host) => {
    const listed = await pressed(await stateOf(host), 't', host);
    assert.match(screen(listed), 'allow 2m of downtime: shop/db is unreachable for about 14s');
    assert.match(screen(listed), 'LOST WORK Job batch/export');
    const asking = await pressed(listed, "T 'agreed'", host);
    assert.match(words(screen(asking)), `This allows 2m of downtime for shop/db, ${EVERYWHERE}. No expiry is set.`);
    const expiring = await pressed(asking, 'tab tab', host);
    assert.match(words(screen(expiring)), 'The expiry is 2026-12-24.');
    await pressed(expiring, 'enter W y', host);
  });
  assert.match(saved, '{ workloads: [shop/db], downtime: 2m, reason: agreed, until: 2026-12-24 }');
});

test('the plain commands of a runbook list the bound first, and refuse an expiry in the past', async () => {
  const saved = await savedBy('patch.sh', async (host) => {
    const type = await plainSession(host);
    const risks = await type('risks');
    assert.match(risks, `Tolerating it allows 2m of downtime for shop/db, ${EVERYWHERE}.`);
    assert.not.match(risks, /data/i);
    assert.match(await type('risk outages until=2026-11-23 agreed'), 'must not be before today');
    assert.match(await type('risk 1 it is run again until=2027-01-31'), "the loss of the Job's work for batch/export");
    assert.match(await type('save'), `${EVERYWHERE}. The expiry is 2027-01-31.`);
    await type('yes');
  });
  assert.is(saved, 'tolerate: - { workloads: [batch/export], dataLoss: true, reason: it is run again, until: 2027-01-31 } ');
});

long(test)('the workloads of a cluster show the bound and the scope before they are staged', async () => {
  const saved = await savedBy('cluster.yaml', async (host) => {
    const asking = await pressed(await stateOf(host), "7 T 'until=2027-01-31 agreed'", host);
    assert.match(screen(asking), /batch\/export +lost work/);
    assert.match(words(screen(asking)), `This allows 2m of downtime for shop/db, ${EVERYWHERE}.`);
    await pressed(asking, 'enter W y', host);
  });
  assert.match(saved, '{ workloads: [shop/db], downtime: 2m, reason: agreed, until: 2027-01-31 }');
});

long(test)('settle and pick take an expiry', async () => {
  const saved = await savedBy('cluster.yaml', async (host) => {
    const type = await plainSession(host);
    assert.match(await type('workloads'), `settle REASON allows 2m of downtime for shop/db, ${EVERYWHERE}.`);
    assert.match(await type('settle until=soon agreed'), 'the expiry must be a date');
    await type('settle until=2027-01-31 agreed');
    const [, choice] = /(\d)\. tolerate the loss of the Job's work/.exec(await type('workload batch/export'));
    await type(`pick ${choice} until=2027-02-28 run again`);
    await type('save');
    await type('yes');
  });
  assert.match(saved, 'downtime: 2m, reason: agreed, until: 2027-01-31 }');
  assert.match(saved, 'dataLoss: true, reason: run again, until: 2027-02-28 }');
});

long(test)('the form of a plan shows the bound and the scope of its entry', async () => {
  const saved = await savedBy('plan.yaml', async (host) => {
    const form = await pressed(await stateOf(host), 'a', host);
    assert.match(words(screen(form)), 'This allows 2m of downtime for shop/db, in plan.yaml#one, on the cluster "small".');
    await pressed(form, "'agreed' ctrl-s y", host);
  });
  assert.match(saved, 'plan: "plan.yaml#one", cluster: small, target: shop/db, downtime: 2m');
});

test('an entry is described by its own fields', () => {
  const described = (entry) => describeGrants([grantOfEntry({ rule: 'outage/dns-resolution', ...entry }, false)]);
  assert.is(
    described({ target: 'cluster', downtime: 'any', share: '50%' }),
    'This allows an outage without an end (share 50%) for outage/dns-resolution, in every plan, on any cluster with this configuration.',
  );
  assert.is(
    described({ target: 'shop/db', dataLoss: 'persistent', plan: 'generated', clusterUid: 'a' }),
    'This allows the loss of any data for shop/db, in the plans that premortem generates, on this cluster.',
  );
});

test('Tab goes through the expiries and back to none, and a reason keeps its other words', () => {
  const texts = ['valid until Friday'];
  for (let key = 0; key < 4; key++) texts.push(withNextExpiry(texts.at(-1), '2027-01-01'));
  assert.equal(
    texts.map((text) => parseJustification(text, '2027-01-01')),
    [undefined, '2027-01-08', '2027-01-31', '2027-04-01', undefined].map((until) => ({ reason: texts[0], ...(until && { until }) })),
  );
  assert.is(parseJustification('until=2027-01-08', '2027-01-01'), 'a reason is needed');
});

test.run();
