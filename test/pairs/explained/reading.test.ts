/** Explanations change neither the steps of a runbook nor its doubts. `npm run oracle -- explained` compares the verdicts too. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { documentsOf } from '../../../src/input/runbooks/documents.js';
import { runbookSteps } from '../../../src/input/runbooks/interpret.js';
import { runbook } from '../../input/runbooks/helpers.js';
import { lintPlan } from '../judge.js';
import { asRunbook, bareRunbook, explainedRunbook, SCRIPTS } from './generate.js';
import { longExcept } from '../../long.js';

const SEED = Number(process.env['SEED'] ?? 1);

function readingOf({ files, args }, text: string) {
  const [inventory] = read(args.slice(1).map((file) => parseInput({ file, text: files[file] }))).inventories;
  const parsed = runbook('plan.md', text, { files });
  const { steps, problems, reading } = runbookSteps(parsed, parsed.runbook, inventory);
  // A problem of the whole runbook stands at its first line.
  const lineAt = (offset: number) => (offset === 0 ? 'the runbook' : text.slice(offset).split('\n', 1)[0]);
  return {
    steps: JSON.stringify(documentsOf(steps), (key, value) => (key === 'rollback' ? undefined : value), 1),
    doubts: problems
      .filter(({ severity, isDoubt }) => severity !== 'info' || isDoubt)
      .map(({ at, message }) => `${lineAt(at.start)}: ${message}`),
    guesses: reading.guesses.map(({ place, action }) => `${lineAt(parsed.source.locate(place.pointer).start)}: ${action}`),
  };
}

for (const [index, plan] of SCRIPTS.entries())
  longExcept(test, ['reboot on rke2 is', 'talos-defragment on talos: two'])(`${plan.name} is read alike with explanations`, () => {
    const script = plan.files[plan.args[0]];
    assert.equal(readingOf(plan, explainedRunbook(script, SEED + index)), readingOf(plan, bareRunbook(script)));
  });

for (const name of ['talos-replace-server on talos', 'etcd-upgrade on external-etcd', 'etcd-replace-member on external-etcd'])
  test(`${name} passes as a runbook, although it reads a file, looks up a member or has a header comment`, () => {
    const plan = SCRIPTS.find((one) => one.name === name);
    assert.is(lintPlan(asRunbook(plan, bareRunbook)).status, 0);
  });

test.run();
