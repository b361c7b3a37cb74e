import { aliases, always, defineProgram, described, type Program } from '../program.js';

export const flux: Program = defineProgram({
  irrelevant: 'n|namespace= context= kubeconfig= timeout= verbose',
  readOnly: 'version, get, check, logs, events, stats, tree, trace, diff, build, export',
  inert: 'suspend',
  subcommands: aliases('reconcile, resume', always(described('has Flux apply its sources', false))),
});
