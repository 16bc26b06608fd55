using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>Builds a short history by hand, from the installation of a baseline.</summary>
internal sealed class WrittenHistory
{
    private readonly List<HistoryStep> _steps = [];
    private readonly List<Incident> _incidents = [];

    public WrittenHistory(string baseline) => Commit(Baselines.Get(baseline).Manifests);

    public ManifestSet Manifests { get; private set; } = null!;

    /// <summary>Commits an edit of the first manifest of a kind.</summary>
    public WrittenHistory Edit(string kind, Action<JsonNode> edit)
    {
        var manifest = Manifests.Get(Manifests.Keys.First(key => key.Kind == kind));
        edit(manifest);
        return Commit(Manifests.With(manifest));
    }

    /// <summary>Adds an incident that precedes the next commit.</summary>
    public WrittenHistory Cause(Incident incident)
    {
        _incidents.Add(incident);
        return this;
    }

    public WrittenHistory Commit(ManifestSet manifests)
    {
        Manifests = manifests;
        _steps.Add(new HistoryStep($"commit {_steps.Count}", manifests.ToFiles()) { Incidents = [.. _incidents] });
        _incidents.Clear();
        return this;
    }

    public GeneratedHistory Build() => new("written", Prerequisites.For(_steps), [.. _steps]);

    /// <summary>Runs the history with all oracles, and asserts that it satisfies them.</summary>
    public IReadOnlyList<StepRecord> Run()
    {
        var result = SimulatedPlatform.Run(1, platform => HistoryRunner.RunAsync(Build(), platform));
        Assert.True(result.Failures.IsEmpty, string.Join('\n', result.Failures));
        return result.Steps;
    }
}
