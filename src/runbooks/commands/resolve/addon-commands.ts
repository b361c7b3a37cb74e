import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { callsOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { qualifiedName } from '../../../model/resource.js';
import { significantCalls } from '../parse.js';
import { rewriteActions } from './rewrite.js';

/** Finds the installations whose setting a command changes. */
export const withAddonSettings = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const [call, ...others] = step.effects?.flow === 'sequential' ? significantCalls(callsOf(step)) : [];
    if (!call?.addonSetting || others.length > 0) return undefined;
    const { addon, value, namespace, names } = call.addonSetting;
    const addonSettings = installationsOf(inventory)
      .filter((one) => one.settings === addon && (namespace ?? one.namespace) === one.namespace && (names?.includes(one.name) ?? true))
      .map((installation) => ({ installation: qualifiedName(installation), value }));
    return addonSettings.length === 0 ? undefined : [{ ...step, addonSettings, affects: step.affects ?? {} }];
  });
