using GitOpsKafka.Tests.Integration.Generated.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>Runs a history in the simulator and then on real servers, and compares the two. Not thread-safe.</summary>
/// <param name="artifacts">The folder for the logs and the observations of both runs.</param>
internal sealed class Replay(GeneratedHistory history, RequiredServers required, int seed, string artifacts)
{
    private List<Observation> _simulated = [];
    private string _trace = "";

    /// <returns>What the oracles find on the real servers, and how those differ from the simulator.</returns>
    public async Task<List<string>> RunAsync(ReplayServers servers)
    {
        await using var platform = new RealPlatform();
        await Task.WhenAll(
            platform.StartAsync(servers, required),
            Task.Factory.StartNew(Simulate, default, TaskCreationOptions.LongRunning, TaskScheduler.Default)
        );
        var real = new ObservedPlatform(platform, required.Hosts);
        platform.IsAsExpected = () => IsAsSimulatedAsync(real);
        try
        {
            var result = await HistoryRunner.RunAsync(history, real);
            List<string> failures =
            [
                .. result.Failures.Select(failure => $"oracle: {failure}"),
                .. Compare(real.Observations).Select(found => $"in {found.Moment}: {found.Difference}"),
            ];
            if (_simulated.Count != real.Observations.Count)
                failures.Add($"{_simulated.Count} simulated observations, but {real.Observations.Count} real ones");
            return failures;
        }
        finally
        {
            Directory.CreateDirectory(artifacts);
            await SaveAsync("real.log", platform.Logs);
            await SaveAsync("real.json", JsonSerializer.Serialize(real.Observations));
            await SaveAsync("simulated.log", _trace);
            await SaveAsync("simulated.json", JsonSerializer.Serialize(_simulated));
        }
    }

    private void Simulate() =>
        (_simulated, _trace) = SimulatedPlatform.Run(
            seed,
            async platform =>
            {
                var observed = new ObservedPlatform(platform, required.Hosts);
                await HistoryRunner.RecordAsync(history, observed);
                return (observed.Observations, platform.Environment.Trace.ToString());
            },
            required.ExternalBrokers
        );

    /// <summary>A difference that is already known must not make every later rest wait for its end.</summary>
    private async Task<bool> IsAsSimulatedAsync(ObservedPlatform real)
    {
        var (current, _, _) = await real.ObserveRestAsync();
        var differences = _simulated.ElementAtOrDefault(real.Observations.Count)?.FindDifferences(current) ?? [];
        return differences.Count == 0
            || !differences.Except(Compare(real.Observations).Select(found => found.Difference)).Any();
    }

    /// <summary>Returns each difference once, at the moment when it first appears.</summary>
    private IEnumerable<(string Moment, string Difference)> Compare(List<Observation> real) =>
        _simulated
            .Zip(real)
            .SelectMany(
                pair => pair.First.FindDifferences(pair.Second),
                (pair, text) => (pair.First.Moment, Text: text)
            )
            .DistinctBy(found => found.Text);

    private Task SaveAsync(string file, string text) => File.WriteAllTextAsync(Path.Combine(artifacts, file), text);
}
