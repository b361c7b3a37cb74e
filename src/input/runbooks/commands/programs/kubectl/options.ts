/**
 * The options that kubectl 1.18, 1.23, 1.30 or 1.34 accepts, from `--help` and from calls of those programs, and `--as-user-extra` from the
 * reference of later releases. `npm run lab -- options` compares them with the installed kubectl.
 */
import { formerSwitch, GO_DURATION, matching, type ValueType, WHOLE_NUMBER } from '../../option-values.js';
import { type CommandOptions, type OptionTable, readOptions } from '../../options.js';

const COUNT: ValueType = { expected: 'a number that is not negative', read: (text) => WHOLE_NUMBER.read(text)?.match(/^\d+$/)?.[0] };
const TEMPLATE_FORMATS = '(?:go-template(?:-file)?|template(?:file)?|jsonpath(?:-as-json|-file)?)(?:=.*)?';
const FORMATS = `|json|k?yaml|name|${TEMPLATE_FORMATS}`;

const TYPES: Readonly<Record<string, ValueType>> = {
  count: COUNT,
  interval: { expected: 'a duration above zero, such as 5s', read: (text) => GO_DURATION.read(text)?.match(/^[^-]*[1-9].*/)?.[0] },
  'dry-run': formerSwitch(/^(?:none|server|client|unchanged)$/, 'client, server or none'),
  cascade: formerSwitch(/^(?:background|foreground|orphan)$/, 'background, foreground or orphan'),
  validate: formerSwitch(/^(?:strict|warn|ignore)$/, 'strict, warn or ignore'),
  optional: formerSwitch(/^/, 'a value'),
  seconds: { ...GO_DURATION, read: (text) => (/^[+-]?\d+$/.test(text) || text === '' ? text : GO_DURATION.read(text)) },
  condition: matching(/^(?:create|delete|condition=.*|jsonpath=.+)$/is, 'condition=NAME, jsonpath=EXPRESSION, create or delete'),
  'patch-type': matching(/^(?:json|merge|strategic|)$/i, 'json, merge or strategic'),
  format: matching(new RegExp(`^(?:${FORMATS})$`, 'is'), 'json, yaml, name or a template'),
  table: matching(new RegExp(`^(?:${FORMATS}|wide|custom-columns(?:-file)?(?:=.*)?)$`, 'is'), 'wide, json, yaml, name or a template'),
  resources: matching(/^(?:[^=,]+=[+-]?[\d.]+[a-zA-Z]*[+-]?\d*(?:,|$))*$/, 'RESOURCE=QUANTITY, such as cpu=500m'),
  name: matching(/^(?:name|)$/, 'name, which is the only format of this command'),
  profile: matching(/^(?:none|cpu|heap|goroutine|threadcreate|block|mutex|allocs|trace)$/, 'none, or the name of a Go profile'),
};

const GLOBAL = `as= as-group= as-uid= as-user-extra= cache-dir= certificate-authority= client-certificate= client-key= cluster= context=
  disable-compression insecure-skip-tls-verify kubeconfig= kuberc=optional log-flush-frequency=interval match-server-version n|namespace=
  password= profile=profile profile-output= request-timeout=seconds s|server= tls-server-name= token= user= username= v|v=level vmodule=vmodule
  warnings-as-errors add-dir-header alsologtostderr log-backtrace-at= log-dir= log-file= log-file-max-size= logtostderr one-output
  skip-headers skip-log-headers stderrthreshold=`;

const TEMPLATES = 'allow-missing-template-keys show-managed-fields template=';
const PRINTS = `o|output=format ${TEMPLATES}`;
const FILES = 'f|filename= k|kustomize= R|recursive';
const DRY_RUN = 'dry-run=dry-run';
const EDITS = `${PRINTS} ${FILES} ${DRY_RUN} field-manager=`;
const SELECTS = 'all A|all-namespaces field-selector= l|selector=';
const DELETES = 'cascade=cascade force grace-period=int timeout=duration wait';
const SELECTORS = { selectors: ['selector'] };
const LOCAL = ['local', 'filename', 'kustomize'];
const EDITOR = { ...SELECTORS, requires: [LOCAL] };
const ALL_OR_SELECTOR = ['all', 'selector'] as const;

const NODES = `${DRY_RUN} l|selector=`;
const CORDON: CommandOptions = { options: NODES, selectors: ['selector'], takesNames: true };
const METADATA: CommandOptions = {
  ...EDITOR,
  options: `${EDITS} ${SELECTS} list local overwrite record resource-version=`,
  conflicts: [ALL_OR_SELECTOR, ['all', 'field-selector']],
};
const ROLLOUT: CommandOptions = { ...SELECTORS, options: `${PRINTS} ${FILES} field-manager= l|selector=` };

const COMMANDS: OptionTable['commands'] = {
  drain: {
    options: `${NODES} chunk-size=int delete-emptydir-data delete-local-data disable-eviction force grace-period=int ignore-daemonsets
      pod-selector= skip-wait-for-delete-timeout=int timeout=duration`,
    selectors: ['selector'],
    takesNames: true,
  },
  cordon: CORDON,
  uncordon: CORDON,
  taint: { options: `${NODES} ${PRINTS} all field-manager= overwrite validate=validate`, conflicts: [ALL_OR_SELECTOR] },
  label: METADATA,
  annotate: METADATA,
  delete: {
    selectors: ['selector', 'all'],
    options: `${FILES} ${SELECTS} ${DELETES} ${DRY_RUN} ignore-not-found i|interactive now o|output=name raw=`,
    conflicts: [ALL_OR_SELECTOR, ['all', 'field-selector']],
  },
  scale: {
    ...SELECTORS,
    options: `${PRINTS} ${FILES} ${DRY_RUN} all current-replicas=int record replicas=count resource-version= l|selector= timeout=duration`,
    needs: ['replicas'],
  },
  'set image': { ...EDITOR, options: `${EDITS} all local record l|selector=`, conflicts: [ALL_OR_SELECTOR] },
  'set env': {
    ...SELECTORS,
    requires: [LOCAL, ['keys', 'from']],
    options: `${EDITS} all c|containers= e|env= from= keys= list local overwrite prefix= resolve l|selector=`,
  },
  'set resources': {
    ...EDITOR,
    options: `${EDITS} all c|containers= limits=resources local record requests=resources l|selector=`,
    needs: ['limits', 'requests'],
  },
  'set selector': { options: `${PRINTS} ${DRY_RUN} all field-manager= f|filename= local record R|recursive resource-version=` },
  'rollout restart': ROLLOUT,
  'rollout pause': ROLLOUT,
  'rollout resume': ROLLOUT,
  'rollout undo': { ...SELECTORS, options: `${PRINTS} ${FILES} ${DRY_RUN} l|selector= to-revision=count` },
  'rollout status': { ...SELECTORS, options: `${FILES} revision=count l|selector= timeout=duration w|watch` },
  wait: { ...EDITOR, options: `${PRINTS} ${SELECTS} f|filename= for=condition local R|recursive timeout=duration`, needs: ['for'] },
  patch: {
    requires: [LOCAL],
    options: `${EDITS} local p|patch= patch-file= record subresource= type=patch-type`,
    needs: ['patch', 'patch-file'],
    conflicts: [['patch', 'patch-file']],
  },
  apply: {
    requires: [['force-conflicts', 'server-side']],
    options: `${EDITS} ${DELETES} all force-conflicts openapi-patch overwrite prune prune-allowlist= prune-whitelist= record l|selector=
      server-dry-run server-side subresource= validate=validate applyset=`,
    conflicts: [ALL_OR_SELECTOR, ['force', 'server-side']],
  },
  replace: { options: `${EDITS} ${DELETES} raw= save-config subresource= validate=validate` },
  get: {
    ...SELECTORS,
    options: `${FILES} ${TEMPLATES} A|all-namespaces chunk-size=int export field-selector= ignore-not-found L|label-columns= no-headers
      o|output=table output-watch-events raw= l|selector= server-print show-kind show-labels sort-by= subresource=
      use-openapi-print-columns w|watch watch-only`,
  },
};

/** For the programs that embed kubectl and add options to it. The commands for nodes may follow `adm`. */
export const EMBEDDED_OPTIONS: OptionTable = {
  program: 'kubectl',
  global: GLOBAL,
  allowsUnderscores: true,
  commands: { ...COMMANDS, 'adm drain': COMMANDS['drain']! },
  nested: /-last-applied$/,
  types: TYPES,
};

export const KUBECTL_OPTIONS: OptionTable = { ...EMBEDDED_OPTIONS, releases: '1.18 to 1.34', commands: COMMANDS };

/** The arguments with each option and value in its usual spelling, such as `--force=false` for `--force=0`. */
export const usualSpelling = (words: readonly string[]): readonly string[] => readOptions(words, EMBEDDED_OPTIONS).words;
