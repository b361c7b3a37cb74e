import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { replaceCalls } from '../../src/gitops/render/template-calls.js';
import { requires } from '../requires.js';
import { configMapOf, release, withChart } from './chart.js';
import { prepared } from './prepared.js';
import { hasRenderers } from './pull-request.js';

const test = suite('gitops: values that a chart generates or looks up');
const rendering = requires(test, 'kustomize and helm', hasRenderers);
const changedMaps = ({ changed }: ReturnType<typeof prepared>) => changed.flatMap((key) => /^ConfigMap shop\/(.*)/.exec(key)?.[1] ?? []);

test('only calls of a function are replaced, and its pipeline follows the whole command', () => {
  const replace = (text: string) => replaceCalls(text, (name) => (name === 'f' ? { name: 'g', pipe: 'p' } : undefined)).replace(/ +/g, ' ');
  for (const text of ['f {{ .f $f a.f "f }} f" `f` }} f', '{{/* f }} {{ f */}}', "{{ '\"' }} f", '{{ "open', '{{ ff f_ }}'])
    assert.is(replace(text), text);
  assert.is(replace('{{- f (h 1 | i) 2 -}} f'), '{{- g (h 1 | i) 2 | p -}} f');
  assert.is(replace('{{ (f (f 1)).x }}{{ 1 | f | h }}'), '{{ (g (g 1 | p ) | p ).x }}{{ 1 | g | p | h }}');
});

rendering('what a chart generates is the same on both sides, and a checksum over it follows the other values', () => {
  const generated = {
    text: 'list (randAlphaNum 9) (3 | randAlpha) (randAscii 9) (randNumeric 9) (randBytes 9) (shuffle "abcdefgh")',
    other: 'list uuidv4 (until (randInt 1 99)) now.UnixNano (keys (dict "a" 1 "b" 2 "c" 3)) (htpasswd "a" "b") (bcrypt "a")',
    keys: 'list (genPrivateKey "rsa") (genSignedCert "a" nil nil 1 (genCA "ca" 1)).Cert (encryptAES "k" "a")',
  };
  const template = [
    configMapOf('generated', generated),
    configMapOf('"job-{{ randAlphaNum 5 | lower }}"', { a: '1' }),
    configMapOf('covered', { sum: 'print (randAlphaNum 9) .Values.note | sha256sum' }),
  ].join('');
  const diff = prepared(withChart(template, { note: 'a' }), { 'release.yaml': release({ note: 'b' }) });
  assert.equal(changedMaps(diff), ['covered']);
  assert.ok(diff.head('ConfigMap shop/job-xxxxx'));
});

rendering('what is generated through tpl is found by rendering twice, line by line', () => {
  const template = `${configMapOf('generated', { a: 'tpl .Values.token .' })}---
apiVersion: v1
kind: ConfigMap
metadata: { name: file }
data:
  file: |
    token = {{ tpl .Values.token . }}
    note = {{ .Values.note }}`;
  const token = '{{ randAlphaNum 20 }}';
  const diff = prepared(withChart(template, { token, note: 'a' }), { 'release.yaml': release({ token, note: 'b' }) });
  assert.equal(changedMaps(diff), ['file']);
  assert.equal(diff.head('ConfigMap shop/file')!.value.data, { file: 'xxxxxxxx\nnote = b\n' });
});

rendering('a value that is kept from the cluster is no change, and an object that is created only once stays', () => {
  const template = `{{ $old := (lookup "v1" "ConfigMap" .Release.Namespace "kept").data | default dict }}
${configMapOf('kept', { id: '$old.id | default .Values.id' })}
{{ if not (lookup "v1" "ConfigMap" .Release.Namespace "once") }}
${configMapOf('once', { a: '1' })}{{ end }}
${configMapOf('other', { a: 'list .Values.id (lookup "v1" "Node" "" "")' })}`;
  const diff = prepared(withChart(template, { id: 'a' }), { 'release.yaml': release({ id: 'b' }) });
  assert.equal(changedMaps(diff), ['other']);
  assert.ok(diff.head('ConfigMap shop/once'));
});

test.run();
