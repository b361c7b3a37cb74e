import type { Platform } from '../../../kubernetes/platforms/platform.js';

export const PLAN_GROUP = 'upgrade.cattle.io';
/** As the controller's manifest sets it (rancher/system-upgrade-controller `pkg/upgrade/job/job.go`). */
export const JOB_DEADLINE = '900s';

export const CONTROLLER = 'system-upgrade-controller';

export const systemUpgradeController: Platform = {
  name: 'system-upgrade-controller',
  title: 'system-upgrade-controller',
  pools: {
    'system-upgrade-controller': {
      title: 'system-upgrade-controller',
      controller: CONTROLLER,
      inPlace: true,
      update: { drain: false, drainTimeout: JOB_DEADLINE, onDrainTimeout: 'fail' },
    },
  },
  workController: { name: CONTROLLER, image: '/system-upgrade-controller' },
  controller: {
    group: PLAN_GROUP,
    kinds: ['Plan'],
    onlyUpgrades: true,
    progressCondition: 'Complete',
    jobLabel: `${PLAN_GROUP}/controller`,
  },
};
