using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Removes the resources of each baseline from Git, adds them again under the same names, and removes them once more:
/// each subject alone, and all resources together.
/// </summary>
internal static class RecreationHistories
{
    public static IEnumerable<GeneratedHistory> All()
    {
        // The reconciler deletes nothing for an empty repository, so one resource always stays.
        var sources = Baselines.Get("source");
        var bystander = sources.Manifests.Get(sources.SubjectOf(GitSource.KindName)!);
        bystander["metadata"]!["name"] = "bystander";
        foreach (var baseline in Baselines.All)
        {
            var full = baseline.Manifests.With(bystander);
            var emptied = baseline.Manifests.Keys.Aggregate(full, (set, key) => set.Without(key));
            yield return Create($"recreate-{baseline.Name}-all", full, emptied);
            foreach (var subject in baseline.Subjects)
                yield return Create($"recreate-{baseline.Name}-{subject.Kind}", full, full.Without(subject));
        }
    }

    private static GeneratedHistory Create(string name, ManifestSet full, ManifestSet reduced)
    {
        HistoryStep[] steps =
        [
            new("install", full.ToFiles()),
            new("remove", reduced.ToFiles()),
            new("add again", full.ToFiles()),
            new("remove again", reduced.ToFiles()),
        ];
        return new GeneratedHistory(name, Prerequisites.For(steps), [.. steps]);
    }
}
