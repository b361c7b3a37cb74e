/** kubectl and oc. Flags follow `kubectl options` and `kubectl SUBCOMMAND --help` of 1.34. */
import { registered } from '../../../../../model/registry.js';
import { findResult } from '../../../../../model/collections.js';
import { lazy } from '../../../../../model/memoize.js';
import { hasUnknown } from '../../../../../source/shell.js';
import { type Arguments, parseArguments } from '../../flags.js';
import {
  aliases,
  always,
  type DeclaredFlags,
  declaredFlags,
  defineProgram,
  described,
  INERT,
  type Program,
  QUICK_CHANGE,
  READ_ONLY,
  type Reading,
  type Subcommand,
  tagged,
  toggling,
  touching,
  UNKNOWN,
} from '../../program.js';
import { withOptions } from '../../options.js';
import { withWaitGates } from '../node-pools.js';
import { annotate, patchOfAnnotations } from './annotations.js';
import { deleteObjects } from './delete.js';
import { cordon, drain, labelOrTaint, onNodes } from './nodes.js';
import { editedObjects, queryOf, objectsOf, isWorkloadKind } from './objects.js';
import { EMBEDDED_OPTIONS, KUBECTL_OPTIONS } from './options.js';
import { cronJobToggles } from './pauses.js';
import { createBudget, patchedPolicy } from './policies.js';
import { run } from './run.js';
import { rolloutStatus, wait } from './wait.js';
import { changeTemplate, rollout, scale, setImage, setTemplate, undo } from './workloads.js';
import { refuseSelector } from './selectors.js';

const extensions = lazy(() => [...registered('addonCommands'), ...registered('platformKubectl')]);

export const KUBECTL_FLAGS: DeclaredFlags = {
  modelled: 'n|namespace= dry-run h|help',
  // Objects without a namespace ignore that flag.
  irrelevant: `n|namespace= as= as-group= as-uid= cache-dir= certificate-authority= client-certificate= client-key= cluster= context= disable-compression
    insecure-skip-tls-verify kubeconfig= kuberc= log-flush-frequency= match-server-version password= profile= profile-output= request-timeout=
    s|server= tls-server-name= token= user= username= v= vmodule= warnings-as-errors
    o|output= template= allow-missing-template-keys show-managed-fields field-manager=`,
};

/** A merge patch or JSON patch that only cordons, uncordons or scales. */
function patchAsCommand(body: string, args: Arguments): Reading | undefined {
  const match = /^\{spec:\{(\w+):(\w+)\}\}$/.exec(body) ?? /^\[\{op:(?:add|replace),path:\/spec\/(\w+),value:(\w+)\}\]$/.exec(body);
  const [, field, value = ''] = match ?? [];
  const query = field === 'replicas' && /^\d+$/.test(value) ? queryOf(objectsOf(args.operands), args) : undefined;
  if (query?.kinds.every(isWorkloadKind))
    return { effect: { kind: 'workloads', action: 'scale', replicas: Number(value), query, async: true } };
  if (field !== 'unschedulable' || !/^(?:true|false|null)$/.test(value)) return undefined;
  return { ...onNodes(args.operands, args, { action: value === 'true' ? 'cordon' : 'uncordon' }), immediate: true };
}

const patch: Subcommand = {
  modelled: 'p|patch= local',
  irrelevant: 'type=',
  read(args) {
    const { operands, value } = args;
    if (args.has('local')) return READ_ONLY;
    const body = (value('patch') ?? '').replaceAll(/["\s]/g, '');
    const equivalent =
      patchAsCommand(body, args) ?? patchOfAnnotations(args) ?? findResult(extensions(), (part) => part.patch?.(body, args));
    if (equivalent) return equivalent;
    const sets = (field: RegExp): boolean => field.test(body) && !body.includes('op:remove');
    const toggles = cronJobToggles(body, args);
    if (toggles.length > 0) return toggling(toggles[0]!.isOn ? { ...QUICK_CHANGE, description: 'resumes a CronJob' } : INERT, toggles);
    return tagged(
      {
        description: 'patches an object',
        policy: patchedPolicy(args),
        ...editedObjects(operands, args),
        ...(/^\{spec:\{template:|path:\/spec\/template\//.test(body) ? changeTemplate(operands, args, false) : QUICK_CHANGE),
      },
      {
        'pauses-remediation': extensions().some((part) => part.pausesRemediation?.(operands[0] ?? '', sets)),
        'pauses-kured': operands.some((operand) => operand.endsWith('kured')) && sets(/nodeSelector(?!:null)/),
      },
    );
  },
};

const apply: Subcommand = {
  modelled: 'wait f|filename=',
  read: ({ has, all }) => ({
    ...described(
      'applies a manifest',
      has('filename') && all('filename').every((file) => extensions().some((part) => part.harmlessManifest?.test(file)))
        ? false
        : undefined,
    ),
    immediate: !has('wait'),
    manifest: all('filename')[0],
  }),
};
const CREATES: Reading = { ...described('creates an object', false), immediate: true };

/** The type of a Secret precedes its name. A flag in front of the name may have left its value among the operands. */
const create = (kind: string, reading: Reading): Subcommand => ({
  ignoresFlags: true,
  read({ operands, value }) {
    const names = operands.slice(kind === 'Secret' ? 1 : 0);
    const namespace = value('namespace');
    const isKnown = names.length === 1 && !hasUnknown(names[0]! + namespace);
    return isKnown ? { ...reading, creates: [{ kind, name: names[0]!, namespace }] } : reading;
  },
});

const CONFIG_EDITS =
  'set unset use use-context set-cluster set-context set-credentials delete-cluster delete-context delete-user rename-context'
    .split(' ')
    .map((verb) => `config ${verb}`)
    .join();
const editKubeconfig: Subcommand = { ignoresFlags: true, read: ({ all }) => ({ ...INERT, footprint: { writes: all('kubeconfig') } }) };

const copy: Subcommand = {
  irrelevant: 'c|container= no-preserve retries=',
  read({ operands: [, target = ''] }) {
    const inPod = /^[^/:][^:]*:(.*)/.exec(target)?.[1];
    return touching({ calls: ['query'], writes: [inPod ?? target], ...(inPod !== undefined && { isInContainer: true }) });
  },
};

/** `oc extract` writes files, unless `--to=-` prints the keys (openshift/oc `pkg/cli/extract/extract.go`). */
const extract: Subcommand = { irrelevant: 'to= keys= confirm', read: ({ value }) => (value('to') === '-' ? READ_ONLY : UNKNOWN) };

const setSelector: Subcommand = { modelled: 'local', read: ({ has }) => (has('local') ? READ_ONLY : QUICK_CHANGE) };

const pauseOrResume: Subcommand = { read: () => ({ ...QUICK_CHANGE, keepsWorkloads: true }) };
const NODE_COMMANDS = { drain, cordon: cordon('cordon'), uncordon: cordon('uncordon'), taint: labelOrTaint('taint') };

const kubectlReader = lazy(() =>
  defineProgram({
    ...KUBECTL_FLAGS,
    readOnly: `get, describe, logs, top, version, explain, diff, events, cluster-info, api-resources, api-versions, auth can-i, auth whoami,
    rollout history, kustomize, whoami, status, adm top, adm node-logs, adm inspect, adm release info, completion, options, port-forward, proxy, plugin list,
    config view, config current-context, config get-contexts, config get-clusters, config get-users`,
    inert: `config, certificate approve, adm certificate approve, adm must-gather, login, logout, project, krew`,
    subcommands: {
      ...NODE_COMMANDS,
      ...Object.fromEntries(Object.entries(NODE_COMMANDS).map(([name, subcommand]) => [`adm ${name}`, subcommand])),
      label: labelOrTaint('label'),
      delete: deleteObjects,
      scale,
      'set image': setImage,
      ...aliases('set env, set resources', setTemplate),
      'set selector': setSelector,
      'rollout restart': rollout,
      'rollout undo': undo,
      'rollout status': rolloutStatus,
      'rollout pause': pauseOrResume,
      'rollout resume': pauseOrResume,
      wait,
      ...Object.assign({}, ...extensions().map(({ subcommands }) => subcommands)),
      ...aliases(CONFIG_EDITS, editKubeconfig),
      run,
      cp: copy,
      extract,
      annotate,
      patch,
      apply,
      'create deployment': create('Deployment', CREATES),
      'create job': create('Job', CREATES),
      'create secret': create('Secret', CREATES),
      'create configmap': create('ConfigMap', CREATES),
      'create serviceaccount': create('ServiceAccount', INERT),
      ...aliases('create namespace, create ns, create token', always({ ...INERT, creates: [] })),
      ...aliases('create pdb, create poddisruptionbudget', createBudget),
      create: apply,
      replace: apply,
      set: { read: () => QUICK_CHANGE },
    },
  }),
);

const SELECTOR_FLAGS = `${declaredFlags(KUBECTL_FLAGS)} A l|selector= pod-selector= field-selector=`;

const read: Program = withWaitGates(
  (args, command) => refuseSelector(parseArguments(args, SELECTOR_FLAGS)) ?? kubectlReader()(args, command),
);

export const kubectl: Program = withOptions(KUBECTL_OPTIONS, read);
export const embeddedKubectl: Program = withOptions(EMBEDDED_OPTIONS, read);
