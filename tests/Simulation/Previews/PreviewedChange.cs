using GitOpsKafka.Controllers;
using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Simulation.Time;
using GitOpsKafka.Tests.Simulation.Histories;

namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>
/// Generates a fault-free platform from a seed, waits until it converges, records the plan for one more commit and then
/// applies that commit.
/// </summary>
internal sealed class PreviewedChange
{
    private readonly SimulationEnvironment _environment;
    private readonly ChangeGenerator _changes;
    private readonly FaultFreePlatform _platform;

    private PreviewedChange(int seed)
    {
        // Scramble the seed, because adjacent seeds would produce similar random sequences.
        var random = new Random(unchecked((int)(seed * 2654435761L)));
        _environment = new SimulationEnvironment(SimulationEnvironment.ForkRandom(random));
        _changes = new ChangeGenerator(SimulationEnvironment.ForkRandom(random));
        _platform = new FaultFreePlatform(_environment, random);
    }

    /// <summary>Compares the plan with its result for one seed.</summary>
    /// <exception cref="InvalidOperationException">
    /// The platform did not converge. The message contains the seed.
    /// </exception>
    public static PreviewComparison Run(int seed)
    {
        var change = new PreviewedChange(seed);
        try
        {
            return new SimulationLoop(change._environment.Clock, SimulationLimits.Strict).Run(() =>
                change.RunAsync(seed)
            );
        }
        catch (Exception exception)
        {
            throw new InvalidOperationException($"seed {seed}: {exception.Message}", exception);
        }
    }

    private Task<PreviewComparison> RunAsync(int seed)
    {
        var first = _changes.First();
        _environment.Repository.Push(new Push("first", first.ToFiles(), 1));
        return _platform.RunAsync(() => ChangeAsync(seed, first));
    }

    private async Task<PreviewComparison> ChangeAsync(int seed, PlatformManifests first)
    {
        await _platform.WaitForConvergenceAsync();
        var (description, next) = _changes.Next(first);
        _environment.Repository.Push(new Push(description, next.ToFiles(), 2));
        var firstEvent = _environment.EventLog.Records.Count;
        var before = await ObserveAsync();
        var predicted = PredictedEffects.Of(await PlanAsync(before));
        _platform.TriggerReconcile();
        await _platform.WaitForConvergenceAsync();
        var actual = ObservedEffects.Between(
            before,
            await ObserveAsync(),
            _environment.EventLog.Records.Skip(firstEvent).Select(record => record.Event)
        );
        return new PreviewComparison(seed, description, predicted, actual);
    }

    /// <summary>
    /// Plans as <c>gitopskafka plan</c> does: it queries the replica placement only when the first plan needs it, such
    /// as when brokers are added or removed.
    /// </summary>
    private async Task<Plan> PlanAsync(ObservedState observed)
    {
        var revision = _environment.Repository.RevisionOf(_environment.Repository.Head);
        var plan = Planner.Plan(revision, observed, PlanPolicy.Default);
        return Planner.Plan(
            revision,
            await CreateReader().AddPreviewStateAsync(observed, plan, CancellationToken.None),
            PlanPolicy.Default
        );
    }

    private async Task<ObservedState> ObserveAsync() =>
        await CreateReader()
            .AddViewsAsync(
                await LiveStateReader.ObserveAsync(_environment.Kubernetes, CancellationToken.None),
                CancellationToken.None
            );

    private ViewReader CreateReader() =>
        new(ObserverServices.CreateObservers(_environment.Kafka, _environment.Connects), Fail);

    private static void Fail(ResourceKey cluster, KafkaAdminException failure) =>
        throw new InvalidOperationException($"{cluster} did not respond", failure);
}
