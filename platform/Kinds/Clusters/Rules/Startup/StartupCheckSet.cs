using System.Collections.Frozen;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Startup checks, indexed by setting. The webhook runs them on every request, so only the checks of the settings that
/// a cluster sets are evaluated. Immutable and thread-safe.
/// </summary>
internal sealed class StartupCheckSet(IEnumerable<StartupCheck> checks)
{
    private readonly FrozenDictionary<string, StartupCheck[]> _bySetting = checks
        .SelectMany(check => check.Names, (check, name) => (Check: check, Name: name))
        .GroupBy(entry => entry.Name, entry => entry.Check, StringComparer.Ordinal)
        .ToFrozenDictionary(group => group.Key, group => group.ToArray(), StringComparer.Ordinal);

    public Finding[] Find(KafkaCluster cluster)
    {
        BrokerConfig? config = null;
        List<Finding>? findings = null;
        foreach (var name in cluster.Spec.Config.Keys)
        {
            foreach (var check in _bySetting.GetValueOrDefault(name, []))
            {
                config ??= new BrokerConfig(cluster);
                // A check of several settings runs once, for the first of them that is set.
                if (Array.Find(check.Names, config.IsSet) != name || !check.Releases.Contains(config.Release))
                    continue;
                if (check.Find(config) is { } finding)
                    (findings ??= []).Add(finding);
            }
        }

        return findings is null ? [] : [.. findings];
    }
}
