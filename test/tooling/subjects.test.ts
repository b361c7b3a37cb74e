/** What is known about one platform, add-on or balancer lives in its folder. Other code asks for its traits, and never tests for its name. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'oxc-parser';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';

const src = fileURLToPath(new URL('../../src', import.meta.url));
const test = suite('subjects');

const SUBJECTS = [
  {
    folder: 'platforms',
    /** Other words for them, their programs and their API groups. */
    aliases: 'talosctl talosconfig talhelper tuppr siderolabs eksctl k0sctl k0sproject doctl nodeup rancher ocp upgrade.cattle',
    /** The names that a file may use, and why. */
    exceptions: {
      'plugins/addons/aws-target-groups/pod-targets.ts': ['eks', 'the API group of a copy of that add-on'],
      'engine/judge/cel/version-functions.ts': ['kubeadm', 'a component that rules pass to a released function'],
      'kubernetes/dependencies/api-endpoints.ts': ['kubeadm', 'an API client in the inventory format, and the id of its entity'],
      'input/read/hosts/records.ts': ['k3s kubeadm rke2', 'words in the output of the host script, which users have stored'],
      'input/read/hosts/facts.ts': ['kubeadm', 'the reader of one of those words'],
    },
  },
  {
    folder: 'addons',
    aliases: 'ceph cnpg',
    exceptions: {
      'model/manifest-rules.ts': ['argo-cd', 'the address of a source'],
      'kubernetes/dependencies/extractors/selection.ts': ['traefik', 'an ingress controller'],
      'plugins/platforms/k3s/bundle-source.ts': ['traefik', 'a component of its releases'],
      'plugins/platforms/rke2/bundle-source.ts': ['traefik', 'a component of its releases'],
      'model/effects.ts': ['kured', 'an effect that rules test by its released name'],
      'input/runbooks/commands/programs/kubectl/kubectl.ts': ['kured', 'the commands that have that effect'],
      'input/runbooks/commands/programs/kubectl/annotations.ts': ['kured', 'the commands that have that effect'],
      'input/runbooks/commands/programs/kubectl/pauses.ts': ['kured', 'the commands that have that effect'],
      'kubernetes/pod-data.ts': ['istio', 'a word in the names of scratch volumes'],
      'gitops/bumps/declared.ts': ['vault', 'Ansible Vault'],
      'gitops/desired/classify.ts': ['vault', 'Ansible Vault'],
      'input/runbooks/ansible/documents.ts': ['vault', 'Ansible Vault'],
      'input/runbooks/ansible/options.ts': ['vault', 'Ansible Vault'],
      'input/read/join/clients.ts': ['cert-manager istio linkerd', 'well-known API clients'],
      'gitops/desired/known-charts.ts': ['cert-manager', 'the name of a chart whose values are read'],
      'input/runbooks/commands/programs/wrappers.ts': ['vault', 'aws-vault'],
      'report/masking/secrets.ts': ['vault', 'a word in the names of private files'],
      'kubernetes/boot/kernel.ts': ['ceph', 'a module of the kernel'],
      'input/runbooks/ansible/modules/host.ts': ['ceph', 'units on a host, which Rook does not manage'],
    },
  },
  {
    folder: 'balancers',
    aliases: 'tmsh bigip',
    exceptions: {
      'model/released-identities.ts': ['haproxy nginx', 'phrases that are parts of fingerprints'],
      'project/discovery/files.ts': ['tmsh', 'a file extension'],
      'gitops/desired/known-charts.ts': ['nginx', 'an ingress controller'],
      'kubernetes/dependencies/extractors/selection.ts': ['haproxy nginx', 'ingress controllers'],
      'engine/judge/changes/subjects/nginx-ingress.ts': ['nginx', 'an ingress controller'],
      'kubernetes/changes/requests.ts': ['nginx', 'an ingress controller'],
      'input/read/kubectl/allow-lists/nginx-annotations.ts': ['nginx', 'an ingress controller'],
      'plugins/platforms/rke2/bundle-source.ts': ['nginx', 'an ingress controller'],
      'input/read/join/clients.ts': ['haproxy nginx', 'ingress controllers'],
      'input/runbooks/commands/programs/kubectl/run.ts': ['nginx', 'the image of a smoke test'],
    },
  },
];

const foldersOf = (folder) =>
  readdirSync(join(src, 'plugins', folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

/** Calls and operators that compare a string, or make a pattern or a list of it. */
const MATCHING = /^(?:RegExp|includes|startsWith|endsWith|indexOf|has|get|match(?:All)?|replace(?:All)?|split|\w*[Ss]et(?:Of)?|[=!]==)$/;
/** The fields that hold text for people. */
const DESCRIBING = /^(?:what|why|message|advice|text|sources?)$/;
const SENTENCE = /(?:^| )(?:a|an|the|is|are|of|to|that|with|and|or|by|as|in|for|from|its?) /;
const PATTERN_SYNTAX = /\\[bdsSw.]|\(\?|\w\|\w/;

const nameOf = (node) => node?.name ?? node?.property?.name ?? '';
const operationOf = (node) => node.operator ?? nameOf(node.callee ?? (node.type === 'MemberExpression' ? node : undefined));

/** `outer` lists the nodes around a string, from the innermost on. */
function isProse(text, outer) {
  const user = outer.find(({ type }) => !/^(?:TemplateLiteral|ConditionalExpression|ArrayExpression)$/.test(type));
  if (MATCHING.test(operationOf(user)) || /^(?:SwitchCase|TaggedTemplateExpression)$/.test(user.type) || PATTERN_SYNTAX.test(text))
    return false;
  return SENTENCE.test(text) || (DESCRIBING.test(nameOf(user.key)) && /^https:| /.test(text));
}

/** Adds what a pattern spells with alternatives, as in `kube(?:adm|let)` and `k[03]s`. */
function spelledOut(pattern) {
  const text = pattern.replaceAll(/\\[a-z]/gi, ' ').replaceAll('\\', '');
  const choices = [...text.matchAll(/(?<=([\w.]*))(?:\((?:\?:)?([\w.|-]+)\)|\[(\w+)\])(?=\??([\w.]*))/g)];
  const words = choices.flatMap(([, before, group, letters, after]) =>
    (group?.split('|') ?? [...letters]).map((one) => before + one + after),
  );
  return [text, ...words].join(' ');
}

/** The modules that a file imports, and the words that decide something in it: identifiers, patterns and values, but no prose. */
function read(file, text) {
  const { program, errors } = parseSync(file, text);
  assert.equal(errors, []);
  const [imports, imported, words] = [[], new Set(), []];
  const visit = (node, outer) => {
    if (/^(?:Import|Export)/.test(node.type) && node.source) {
      imports.push(posix.join(file, '..', node.source.value ?? ''));
      for (const { local } of node.type === 'ImportDeclaration' ? node.specifiers : []) imported.add(local.name);
      return;
    }
    const string = node.quasis?.map(({ value }) => value.raw).join(' ') ?? (typeof node.value === 'string' ? node.value : undefined);
    if (node.regex) words.push(spelledOut(node.regex.pattern));
    else if (string !== undefined && !isProse(string, outer)) words.push(spelledOut(string));
    // A platform object, such as `talos`, counts although it is imported.
    else if (node.type === 'Identifier' && !(imported.has(node.name) && /[A-Z]/.test(node.name))) words.push(node.name);
    for (const child of Object.values(node).flat()) if (child?.type) visit(child, [node, ...outer]);
  };
  visit(program, []);
  const code = words.join('\n').replaceAll(/(?<=[a-z\d])(?=[A-Z][a-z])/g, '-');
  return { file, imports, code: code.toLowerCase() };
}

const sources = readdirSync(src, { recursive: true, encoding: 'utf8' })
  .map((name) => name.split(sep).join('/'))
  .filter((name) => /\.tsx?$/.test(name) && !/^(?:generated|tooling)\/|^plugins\/registry\/parts/.test(name))
  .map((file) => read(file, readFileSync(join(src, file), 'utf8')));

const namesIn = ({ code }, names) =>
  names.filter((name) => code.includes(name) && new RegExp(`(?<![a-z])${name}(?![a-z])`).test(code)).sort();

for (const { folder, aliases, exceptions } of SUBJECTS) {
  const ownFolder = new RegExp(`^plugins/${folder}/[^/]+/`);
  const others = sources.filter(({ file }) => !ownFolder.test(file) && file !== 'plugins/registry/traits.ts');

  test(`every folder in ${folder}/ is registered`, () => {
    const { imports } = sources.find(({ file }) => file === 'plugins/registry/traits.ts');
    assert.equal(
      foldersOf(folder).filter((name) => !imports.some((to) => to.startsWith(`plugins/${folder}/${name}/`))),
      [],
    );
  });

  test(`no code outside their folders names one of the ${folder}, and every exception is needed`, () => {
    const names = [...foldersOf(folder), ...aliases.split(' ')];
    const found = others.flatMap((source) => namesIn(source, names).map((name) => `${source.file}: ${name}`));
    const allowed = Object.entries(exceptions).flatMap(([file, [words]]) => words.split(' ').map((name) => `${file}: ${name}`));
    const without = (list, other) => list.filter((one) => !other.includes(one));
    assert.equal(without(found, allowed), []);
    assert.equal(without(allowed, found), [], 'these exceptions are not needed');
  });
}

test('Talos is known to its own folder and the registry alone', () => {
  const knowsTalos = ({ code, imports }) => /talos|talhelper|tuppr/.test(code + imports.join());
  const outside = sources.filter((source) => !source.file.startsWith('plugins/platforms/talos/') && knowsTalos(source));
  assert.equal(
    outside.map(({ file }) => file),
    ['plugins/registry/traits.ts'],
  );
});

const found = (text) => namesIn(read('x.ts', text), ['aks', 'cluster-api', 'k3s', 'kubeadm', 'talos', 'upgrade.cattle']).join();

test('finds a name in a comparison, a pattern, a type or an identifier', () => {
  for (const [name, text] of [
    ['talos', "const same = installer === 'talos';"],
    ['k3s', "type Name = 'k3s' | 'other';"],
    ['talos', 'function etcdOfTalos() {}'],
    ['cluster-api', 'const isClusterApi = true;'],
    ['talos', "import { talos } from './platform.js'; const same = platform === talos;"],
    ['k3s', String.raw`const BUILD = /\bk3s/;`],
    ['k3s', 'const UNIT = /k[038]s/;'],
    ['kubeadm', 'const PACKAGE = /^kube(?:let|adm)$/;'],
    ['upgrade.cattle', String.raw`const GROUP = /(?:upgrade\.cattle|other)\.io/;`],
    ['k3s', `const QUOTED = /['"]k3s is on the ['"]/;`],
    ['k3s', "const SOURCE = '(?:for|on) the k3s';"],
    ['k3s', "const STOP = regexWith('i')`stop the k3s service`;"],
    ['kubeadm', String.raw`const RESET = /kubeadm\W+reset/;`],
    ['k3s', "const words = wordSet('all of the k3s');"],
    ['k3s', "const words = 'all of the k3s'.split(' ');"],
    ['k3s', "const isStopped = line.includes('stop the k3s service');"],
    ['talos', "const FACTORY = 'https://factory.talos.dev';"],
    ['talos', "const message = `this is the ${name === 'talos' ? one : other} node`;"],
  ])
    assert.is(found(text), name, text);
});

test('finds none in comments, sentences, citations and parts of words', () => {
  for (const text of [
    '// Talos has no shell.\n/* Nor k3s. */ const leaks = 1;',
    "const reason = 'nodes of k3s are not tainted';",
    "const field = { what: 'installer: kubeadm, k3s', source: 'https://docs.k3s.io' };",
    "import { K3S_ROLES } from './roles.js'; const roles = K3S_ROLES;",
  ])
    assert.is(found(text), '', text);
});

test.run();
