/**
 * `npm run lab:validation -- SEED COUNT` mutates valid manifests, and compares `diff` with a strict server-side dry run.
 * It exits with 1 if less than 95% of the refusals and warnings are reported, or if something that the server accepts is an error.
 * An edit deletes, retypes, misspells, moves, repeats or pastes a field, or alters a value. Half of the cases update an existing object.
 */
import { startControlPlane } from '../controllers/control-plane.js';
import { CONTEXT, mutatedCases } from './cases.js';
import { compare, describeCase } from './compare.js';
import { connect, SERVER_FLAGS } from './server.js';

const [seed = 1, count = 500] = process.argv.slice(2).map(Number);
const plane = await startControlPlane({ controllers: false, serverFlags: SERVER_FLAGS });
const cases = await mutatedCases(await connect(plane, CONTEXT), seed, count).finally(plane.stop);
const { refused, warned, accepted, refusedAsError, missed, falseErrors, falseWarnings } = compare(cases);
for (const [heading, list] of Object.entries({ missed, 'false error': falseErrors, 'false warning': falseWarnings }))
  for (const one of list) console.log(`${heading}: ${describeCase(one)}`);
const expected = refused.length + warned.length;
const share = (expected - missed.length) / expected;
console.log(`seed ${seed}: the server refused ${refused.length}, warned about ${warned.length} and accepted ${accepted.length}`);
console.log(
  `reported: ${expected - missed.length} of ${expected} (${(share * 100).toFixed(1)}%); ${refusedAsError.length} refusals are errors`,
);
console.log(`false errors: ${falseErrors.length}; false warnings: ${falseWarnings.length}`);
process.exit(share >= 0.95 && falseErrors.length === 0 ? 0 : 1);
