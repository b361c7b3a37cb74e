import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { listing, ROOT, WEB } from './argo-repository.js';
import { service, web } from './merge/repository.js';
import { budget, diffOf, hasRenderers, object, texts } from './pull-request.js';

const test = suite('gitops: a finding points at the edit that caused it');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const DELETED = 'manifest/data-deleted';
const CLAIM = object('v1', 'PersistentVolumeClaim', 'data', {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
});
const yaml = (value: object): string => texts({ file: value })['file']!;

const CHART = {
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'web/values.yaml': 'port: 80\npersistence:\n  enabled: true\n',
  'web/templates/claim.yaml': `{{- if .Values.persistence.enabled }}\n${yaml(CLAIM)}{{- end }}\n`,
  'web/templates/service.yaml': yaml(service(8080, 7)).replace('port: 7', 'port: {{ .Values.port }}'),
};

test('a removed document is shown where it was, and not at another edit of its file', () => {
  const { findings } = diffOf({ ...WEB, 'web/all.yaml': [web(), CLAIM, service()] }, { 'web/all.yaml': [web(), service('http', 81)] });
  assert.is(findings.find(({ rule }) => rule === DELETED)!.location.line, yaml(web()).split('\n').length + 1);
});

rendering('a claim that is no longer listed is shown in the list', () => {
  const base = { ...WEB, 'web/claim.yaml': CLAIM, 'web/web.yaml': web(), 'web/kustomization.yaml': listing(['claim.yaml', 'web.yaml']) };
  const edit = listing(['web.yaml'], { images: [{ name: 'example.com/web', newTag: '2' }] });
  assert.is(diffOf(base, { 'web/kustomization.yaml': edit }).lineOf(DELETED), 'web/kustomization.yaml: - web.yaml');
});

rendering('the claim of a chart is shown at its switch or its template', () => {
  const base = { ...WEB, ...CHART };
  const values = (isEnabled: boolean) => ({ 'web/values.yaml': `port: 81\npersistence:\n  enabled: ${isEnabled}\n` });
  assert.is(diffOf(base, values(false)).lineOf(DELETED), 'web/values.yaml: enabled: false');
  assert.match(diffOf(base, { ...values(true), 'web/templates/claim.yaml': undefined }).lineOf(DELETED), /^web\/templates\/claim.yaml/);
});

rendering('the findings of a new application stand in its own files', () => {
  const faulty = {
    'web/values.yaml': 'port: 99999\npersistence:\n  enabled: false\n',
    'web/templates/web.yaml': web(),
    'web/templates/budget.yaml': budget({ minAvailable: 3 }),
  };
  const { lineOf } = diffOf(ROOT, { ...WEB, ...CHART, ...faulty });
  assert.is(lineOf('manifest/rejected'), 'web/values.yaml: port: 99999');
  assert.is(lineOf('manifest/budget-blocks-eviction'), 'web/templates/budget.yaml: minAvailable: 3');
});

test.run();
