/** https://docs.digitalocean.com/reference/doctl/reference/kubernetes/cluster/upgrade */
import {
  aliases,
  always,
  clusterLogin,
  defineProgram,
  type Program,
  type ProgramGroup,
  programGroup,
  type Subcommand,
} from '../../../input/runbooks/commands/program.js';
import { versionIn } from '../../../input/runbooks/commands/versions.js';

const upgrade: Subcommand = {
  modelled: 'version=',
  read({ value }) {
    const written = value('version') ?? 'latest';
    const version = versionIn(written);
    return {
      effect: { kind: 'cluster-upgrade', by: 'provider', version },
      ...(version === undefined && { unknownVersion: written === 'latest' ? '' : written }),
    };
  },
};

const inBothSpellings = (subcommands: string): string =>
  subcommands.replaceAll(/[^\s,][^,]*/g, (subcommand) => `kubernetes ${subcommand}, k8s ${subcommand}`);

const doctl: Program = defineProgram({
  modelled: 'h|help',
  irrelevant: 't|access-token= u|api-url= c|config= context=',
  subcommands: {
    ...aliases(inBothSpellings('cluster upgrade'), upgrade),
    // `--set-current-context` is on by default (digitalocean/doctl, `RunKubernetesKubeconfigSave`).
    ...aliases(inBothSpellings('cluster kubeconfig save'), always(clusterLogin())),
  },
});

export const programs: readonly ProgramGroup[] = [programGroup({ actsRemotely: true }, { doctl })];
