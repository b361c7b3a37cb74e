/** hashicorp/terraform-provider-aws: `internal/service/eks/node_group.go` and `internal/service/ec2/ec2_instance.go`. */
import { listAt, numericAt, textAt, textsAt, valueAt } from '../../../model/values.js';
import { powerChange } from '../../../model/power.js';
import { resolveInstance } from '../../../input/runbooks/hosts.js';
import { machineModel, switchPower } from '../../../input/runbooks/terraform/machines.js';
import { managedModels } from '../../../input/runbooks/terraform/managed.js';
import type { ResourceModel } from '../../../input/runbooks/terraform/resource.js';
import { architectureOf, osImageOf } from './aws.js';
import { scalingGroup } from './scaling-groups.js';
import { RESOURCES } from './versions.js';

const { cluster, pool } = RESOURCES;

export const terraform: readonly ResourceModel[] = [
  ...managedModels({
    cluster: { ...cluster, reachesNodes: 'compute_config' },
    pool: {
      ...pool,
      platform: 'eks',
      // `resourceNodeGroupUpdate` waits for the version update, and only then updates the configuration.
      requests: ['version release_version launch_template force_update_version'],
      labels: 'labels',
      taints: 'taint',
      size: 'scaling_config.desired_size',
      enforcedMaximum: 'scaling_config.max_size',
      rolls: 'launch_template release_version',
      harmless: 'tags tags_all timeouts update_config force_update_version node_repair_config scaling_config.min_size status resources',
      describe({ after, isUnknown }) {
        const [ami, capacity] = [textAt(after, 'ami_type'), textAt(after, 'capacity_type')];
        const [instanceType, other] = textsAt(after, 'instance_types');
        return {
          size: numericAt(after, 'scaling_config.desired_size'),
          maxSize: numericAt(after, 'scaling_config.max_size'),
          labels: { ...architectureOf(ami), ...(capacity && { 'eks.amazonaws.com/capacityType': capacity }) },
          // The user data of a launch template can set labels.
          hasOtherLabels: listAt(after, 'launch_template').length > 0,
          subnets: isUnknown('subnet_ids') ? undefined : listAt(after, 'subnet_ids').length || undefined,
          instanceType: other === undefined ? instanceType : undefined,
          osImage: osImageOf(ami),
        };
      },
    },
  }),
  scalingGroup,
  machineModel({
    types: 'aws_instance',
    restarts: 'instance_type user_data user_data_base64',
    // The public address is unknown until the instance has started again.
    harmless:
      'tags tags_all volume_tags monitoring disable_api_termination disable_api_stop user_data_replace_on_change public_ip public_dns root_block_device.tags root_block_device.tags_all',
  }),
  // `website/docs/r/ec2_instance_state.html.markdown`.
  {
    types: 'aws_ec2_instance_state',
    read(change, { inventory }) {
      const { after } = change;
      if (!after) return { unread: ['state'] };
      const state = textAt(after, 'state');
      const node = resolveInstance(inventory, textAt(after, 'instance_id') ?? '');
      const stop = valueAt(after, 'force') === true ? powerChange('powers off').document : powerChange('shuts down and waits').document;
      return switchPower(
        change,
        'state',
        node,
        state === 'stopped' ? stop : state === 'running' ? powerChange('starts').document : undefined,
      );
    },
  },
  // These reach nodes only through the groups that use them.
  { types: 'aws_launch_template aws_launch_configuration', read: () => ({}) },
];
