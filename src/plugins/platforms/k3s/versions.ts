/** The version variables of k3s and RKE2 roles. Each role has its own procedure, so only the versions are checked. */
import type { VersionSource, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { textAt } from '../../../model/values.js';

const FIELDS = ['k3s_version', 'k3s_release_version', 'rke2_version', 'k3s_cluster.vars.k3s_version'];

const ansibleVariables: VersionSource = ({ value }) =>
  FIELDS.filter((field) => textAt(value, field) !== undefined).map((field) => ({
    tool: 'Ansible',
    subject: field,
    scope: 'cluster',
    field,
    rollout: () => ({ notSimulated: 'the rollout depends on the playbook, which premortem lint can check' }),
  }));

export const versions: VersionSources = { files: [ansibleVariables] };
