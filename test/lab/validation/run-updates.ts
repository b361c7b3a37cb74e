/**
 * `npm run lab -- updates [FILE...]` changes each field of stored objects, and compares `diff` with a server-side dry run.
 *
 * Each pod template is tried as a Job, a suspended Job and a Pod. The server enables four alpha feature gates, whose fields it would
 * otherwise drop. Your own manifests must use the namespace `plain`. The command fails for its known false errors, which are mostly fields
 * whose feature gate is off.
 */
import { readFileSync } from 'node:fs';
import { loadAll } from 'js-yaml';
import { startControlPlane } from '../controllers/control-plane.js';
import { CONTEXT, MANIFESTS } from './cases.js';
import { compare, printComparison } from './compare.js';
import { connect, SERVER_FLAGS } from './server.js';
import { updateCases } from './updates.js';

/** Kubernetes 1.34 has the fields of these gates in its schemas, but drops them by default. */
const GATES = ['ContainerRestartRules', 'ContainerStopSignals', 'EnvFiles', 'HostnameOverride'];
const serverFlags = { ...SERVER_FLAGS, 'feature-gates': GATES.map((name) => `${name}=true`).join() };

const given = process.argv.slice(2).flatMap((file) => loadAll(readFileSync(file, 'utf8')).filter(Boolean));
const plane = await startControlPlane({ controllers: false, serverFlags });
const cases = await updateCases(await connect(plane, CONTEXT), given.length > 0 ? given : MANIFESTS).finally(plane.stop);
process.exit(printComparison(compare(cases)) ? 0 : 1);
