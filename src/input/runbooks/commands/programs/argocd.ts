import { aliases, always, defineProgram, described, type Program, READ_ONLY, type Subcommand } from '../program.js';

/** A refresh finds new commits, which an Application with automated sync then applies (argoproj/argo-cd `docs/user-guide/auto_sync.md`). */
const query: Subcommand = {
  modelled: 'hard-refresh|refresh',
  read: ({ has }) => (has('refresh') ? described('has Argo CD apply its sources if sync is automated', false) : READ_ONLY),
};

export const argocd: Program = defineProgram({
  irrelevant: 'server= auth-token= core grpc-web insecure plaintext port-forward port-forward-namespace=',
  readOnly: 'version, app list, app history, app logs, app manifests, app resources, cluster list, repo list, proj list',
  inert: 'login, logout, context, repo add',
  subcommands: {
    ...aliases('app get, app diff', query),
    'app wait': always({ ...READ_ONLY, immediate: false }),
    'app sync': { modelled: 'dry-run', read: () => described('has Argo CD apply its sources') },
  },
});
