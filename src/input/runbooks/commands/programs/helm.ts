/** Flags follow `helm SUBCOMMAND --help`. */
import type { Rolled } from '../../../../model/edits.js';
import type { Call } from '../../../../model/effects.js';
import { hasUnknown } from '../../../../source/shell.js';
import type { Arguments } from '../flags.js';
import { always, type DeclaredFlags, defineProgram, described, type Program, type Reading, type Subcommand, UNKNOWN } from '../program.js';

const uninstall: Subcommand = {
  modelled: 'cascade=',
  irrelevant: 'description= ignore-not-found keep-history no-hooks timeout= wait',
  read: ({ operands, value }) =>
    value('cascade') === 'orphan' ? UNKNOWN : { effect: { kind: 'uninstall', releases: operands, namespace: value('namespace') } },
};

const RELEASE_FLAGS = 'wait wait-for-jobs timeout= history-max= cleanup-on-fail no-hooks';

/** `--atomic` and `--rollback-on-failure` imply `--wait`. */
const WAIT_FLAGS = ['wait', 'atomic', 'rollback-on-failure'];

function rollsRelease(verb: string, { operands: [name = ''], value, has }: Arguments, newImages: Rolled['newImages']): Reading {
  const namespace = value('namespace');
  const rolls = !hasUnknown(name + namespace) && { rolls: { kind: 'Release', name, namespace, newImages } as const };
  const waits = WAIT_FLAGS.some((flag) => has(flag) && !/^(?:false|hookOnly)$/.test(value(flag) ?? ''));
  return { ...described(`${verb} a Helm release`), keepsWorkloads: true, immediate: !waits, ...rolls };
}

/** Those that decide the content of the release are read in `local-charts.ts`. */
export const UPGRADE_FLAGS: DeclaredFlags = {
  modelled: `version= reuse-values reset-values reset-then-reuse-values f|values= set= set-file= set-json= set-literal= set-string= repo=
    post-renderer=`,
  irrelevant: `${RELEASE_FLAGS} i|install atomic rollback-on-failure create-namespace username= password= description= l|labels= o|output=`,
};

/** A package has its version in its name, and an OCI reference in its tag. */
const VERSIONED_CHART = /^(.+?)(?:-(v?\d+\.\d+\.\d+.*)\.tgz|:(v?\d.*))?$/;

function chartOf(reference: string, { value, all }: Arguments): NonNullable<Call['chart']> {
  const [, name = '', packaged, tagged] = VERSIONED_CHART.exec(reference.replace(/\/$/, '').split('/').at(-1)!) ?? [];
  const settings = [...all('set'), ...all('set-string')].flatMap((text) => text.split(','));
  const imageTag = settings.flatMap((setting) => /^(?:controller\.)?image\.tag=(.+)/.exec(setting)?.[1] ?? []).at(-1);
  return { name, version: value('version') ?? packaged ?? tagged, ...(imageTag && { imageTag }) };
}

const SETTING_FLAGS = ['set', 'set-file', 'set-json', 'set-literal', 'set-string'];
/** With a values file or `--install`, the command is taken to state all values of the release. */
const KEEPING_FLAGS = ['reuse-values', 'reset-values', 'reset-then-reuse-values', 'values', 'install'];

/** Helm keeps the values of a release only if the command gives none (`reuseValues` in pkg/action/upgrade.go of helm/helm). */
const resetsValues = ({ has }: Arguments): boolean => SETTING_FLAGS.some((flag) => has(flag)) && !KEEPING_FLAGS.some((flag) => has(flag));

const upgrade: Subcommand = {
  ...UPGRADE_FLAGS,
  read(args) {
    const chart = args.operands[1] ?? '';
    // Without a version, Helm takes the latest of a repository.
    const isNewVersion = args.has('version') || !/^[./]/.test(chart);
    const tagged = resetsValues(args) && { tags: ['resets-helm-values'] as const };
    return { ...rollsRelease('upgrades', args, isNewVersion), chart: chartOf(chart, args), ...tagged };
  },
};

/** The Cilium CLI upgrades the chart of that name. */
export const ciliumUpgrade: Subcommand = {
  modelled: 'version= set= set-string=',
  read: (args) => ({ ...UNKNOWN, chart: chartOf('cilium', args) }),
};

export const HELM_FLAGS: DeclaredFlags = {
  modelled: 'n|namespace= dry-run h|help',
  irrelevant: `burst-limit= debug kube-apiserver= kube-as-group= kube-as-user= kube-ca-file= kube-context= kube-insecure-skip-tls-verify
    kube-tls-server-name= kube-token= kubeconfig= qps= registry-config= repository-cache= repository-config=`,
};

export const helm: Program = defineProgram({
  ...HELM_FLAGS,
  readOnly: 'list, ls, status, history, get, version, diff, template, lint, search, show, env, repo list, plugin list',
  inert: 'repo, dependency, dep, pull, fetch, package, registry, plugin',
  simulatesDespiteUnknownFlags: true,
  subcommands: {
    uninstall,
    un: uninstall,
    delete: uninstall,
    del: uninstall,
    upgrade,
    install: always(described('installs a Helm release')),
    rollback: { irrelevant: RELEASE_FLAGS, read: (args) => rollsRelease('rolls back', args, 'earlier') },
  },
});
