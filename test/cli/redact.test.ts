import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { maskedLines } from '../../src/report/masking/redact.js';
import { withoutSecrets } from '../../src/source/secrets/find.js';
import { parseInput } from '../../src/input/read/parse.js';
import { long } from '../long.js';

const redact = suite('cli/redact');
const lineWithoutSecrets = (line: string, spaced: boolean) => withoutSecrets(line, { syntax: spaced ? 'settings' : 'data' });
const lines = (text: string, file = 'x.yaml') => {
  const line = maskedLines(parseInput({ file, text }));
  return text.split('\n').map((_, index) => line(index + 1));
};

redact('masks credentials by their key, with one width', () => {
  assert.is(lineWithoutSecrets('    token: abc.def', false), '    token: ********');
  assert.is(lineWithoutSecrets('"client-key-data": "LS0tLS1C", "name": "x"', false), '"client-key-data": "********", "name": "x"');
  assert.is(lineWithoutSecrets('{ name: x, password: hunter2, port: 3 }', false), '{ name: x, password: ********, port: 3 }');
  assert.is(lineWithoutSecrets("password: 'a b''c'", false), "password: '********'", 'a doubled quote inside goes on');
  assert.is(lineWithoutSecrets('    encrypted-password $6$aBc', true), '    encrypted-password ********');
  assert.not.match(lineWithoutSecrets('    passphrase "$M$Zx$ some thing"', true), /thing/);
});

redact('masks credentials that are recognizable by their form: URLs, bearer tokens, JWTs and password flags', () => {
  assert.not.match(lineWithoutSecrets('say: see https://bob:hunter2@example.org/x', false), /hunter2/);
  assert.match(lineWithoutSecrets('say: see https://bob:hunter2@example.org/x', false), /example\.org/);
  assert.not.match(lineWithoutSecrets('--header "Authorization: Bearer abcdefghijkl"', false), /abcdefghijkl/);
  for (const command of [
    'sshpass -phunter2 ssh bob',
    'ldapsearch -x -whunter2',
    'snmpwalk -v2c -chunter2 switch',
    'sqlcmd -S db -Phunter2',
    'smbclient -Ubob%hunter2 //files/share',
    'smbclient --user=bob%hunter2 //files/share',
    'vault unseal hunter2',
  ])
    assert.not.match(lineWithoutSecrets(command, false), /hunter2/, command);
  assert.is(lineWithoutSecrets('{"token":true,"name":"x"}', false), '{"token":true,"name":"x"}');
  assert.not.match(lineWithoutSecrets('x: eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJr.c2ln', false), /eyJ/);
});

redact('masks secrets in load balancer configurations', () => {
  const shown = lines(
    `userlist people
  user admin insecure-password hunter1
  user bob password $5$hunter2
listen stats
  bind :1
  stats auth admin:hunter3
  dynamic-cookie-key hunter4
`,
    'haproxy.cfg',
  ).join('\n');
  assert.not.match(shown, /hunter/);
  assert.match(shown, /user admin insecure-password \*+\n/);
  assert.match(shown, /stats auth admin:\*+\n/);
  const vrrp = 'vrrp_instance VI_1 {\n  authentication {\n    auth_pass hunter5\n  }\n  virtual_ipaddress {\n    10.0.0.1\n  }\n}\n';
  assert.not.match(lines(vrrp, 'keepalived.conf').join('\n'), /hunter/);
});

redact('does not mask text that only names or describes a secret', () => {
  for (const line of [
    'secretName: web-tls',
    'automountServiceAccountToken: false',
    '- name: default-token-x7k',
    'mountPath: /var/run/secrets/x',
    'image: registry/kube-proxy:v1.18.6',
  ]) {
    assert.is(lineWithoutSecrets(line, false), line);
  }
});

redact('masks the data of Secrets, also in lists and in the last-applied-configuration annotation', () => {
  const shown = lines(`apiVersion: v1
kind: List
items:
- kind: Secret
  metadata:
    name: db
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"data":{"x":"aHVudGVyMg=="}}
  type: Opaque
  data:
    plain: aHVudGVyMg==
  stringData: { other: hunter3 }
- kind: ConfigMap
  data:
    plain: visible
`);
  const text = shown.join('\n');
  assert.not.match(text, /aHVudGVyMg|hunter3/);
  assert.match(text, /plain: visible/);
  assert.match(text, /name: db/);
});

redact('masks block scalars, private keys and environment variables', () => {
  const text = lines(`client:
  private_key: |
    first line
    second line
  other: fine
env:
- name: DB_PASSWORD
  value: hunter2
- name: MODE
  value: fast
key: |
  -----BEGIN RSA PRIVATE KEY-----
  MIIEpAIBAAKCAQEA
  -----END RSA PRIVATE KEY-----
`).join('\n');
  assert.not.match(text, /first line|second line|hunter2|MIIEpAIBAAKCAQEA/);
  assert.match(text, /other: fine/);
  assert.match(text, /value: fast/);
});

long(redact)('masks a very large single-line dump without slowing down on repetitive text', () => {
  // Were the time to grow faster than the text, each of these would take minutes or hours, and the run end there.
  const pod = (index: number) => ({
    metadata: { name: `app-${index}`, annotations: { password: `hunter${index}` } },
    spec: { hasToken: true, containers: [{ env: [{ name: 'DB_PASSWORD', value: 'hunter' }] }] },
  });
  const dump = JSON.stringify({ kind: 'List', items: Array.from({ length: 5000 }, (_, index) => pod(index)) });
  const [shown] = lines(dump, 'cluster.json');
  assert.not.match(shown!, /hunter/);
  assert.is(shown, dump.replaceAll(/hunter\d*/g, '********'));
  assert.match(shown!, /"hasToken":true,"containers":.*"name":"app-4999"/);
  for (const part of [
    'a.',
    ' ',
    'token',
    'eyJhbGciOi-',
    'Bearer ',
    '-----BEGIN ',
    'stats auth ',
    ' -u a',
    ' --x',
    '"',
    "'",
    '\\"',
    '}',
    'mysql ',
    'password="',
    'https://',
    '密码',
    'echo a|',
    '#',
    ',',
  ]) {
    const lengthy = part.repeat(40_000);
    assert.is(lineWithoutSecrets(`password: hunter ${lengthy}`, true).includes('hunter'), false, part);
    assert.match(lineWithoutSecrets(`${lengthy} token=hunter`, false).slice(-9), /^[ =]\*{8}$/, part);
  }
});

redact('returns lines without secrets unchanged', () => {
  assert.equal(lines('a: 1\r\nb: 2'), ['a: 1', 'b: 2']);
});

redact.run();
