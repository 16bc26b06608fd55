using System.Security.Cryptography;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>Runs generated histories in the simulator with all oracles. Thread-safe.</summary>
internal static class SimulatedHistories
{
    /// <summary>A record holds a whole snapshot, so a long campaign cannot keep all of them.</summary>
    private const int MaxCachedInstallations = 200;

    private static readonly ConcurrentDictionary<string, Lazy<StepRecord>> FreshInstallations = new();

    /// <summary>
    /// Runs and checks a history. If it fails, its logs and writes are stored in <c>artifacts/generated-histories</c>.
    /// </summary>
    public static HistoryResult Run(GeneratedHistory history, int seed = 1)
    {
        var (result, trace) = SimulatedPlatform.Run(seed, async platform =>
            (await HistoryRunner.RunAsync(history, platform, platform.ReconcileAsync), platform.Environment.Trace)
        );
        if (ConvergenceOracle.SelectForFreshInstallation(result.Steps) is { } step)
        {
            var differences = ConvergenceOracle.CheckFreshInstallation(step, Install(history, step.Step));
            result = result with { Failures = [.. result.Failures, .. HistoryRunner.Locate(step, differences)] };
        }

        if (!result.Failures.IsEmpty)
            Store(history, result, trace.ToString());
        return result;
    }

    private static StepRecord Install(GeneratedHistory history, HistoryStep step)
    {
        if (FreshInstallations.Count > MaxCachedInstallations)
            FreshInstallations.Clear();
        var content = string.Join(
            '\0',
            step.Files.Select(file => $"{file.Key}\0{file.Value}").Append(history.Prerequisites)
        );
        var installation = history with { Steps = [new HistoryStep("install", step.Files)] };
        return FreshInstallations
            .GetOrAdd(Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(content))), _ => new Lazy<StepRecord>(
                () =>
                    SimulatedPlatform.Run(1, platform => HistoryRunner.RecordAsync(installation, platform))[0]
            ))
            .Value;
    }

    private static void Store(GeneratedHistory history, HistoryResult result, string trace)
    {
        var folder = Directory.CreateDirectory(Path.Join(Checkout.Root, "artifacts", "generated-histories"));
        var name = string.Concat(history.Name.Take(200).Select(letter => char.IsLetterOrDigit(letter) ? letter : '-'));
        File.WriteAllLines(
            Path.Join(folder.FullName, $"{name}.log"),
            [
                .. result.Failures.Select(failure => $"{failure}"),
                .. result.Steps.SelectMany(step => step.Describe()),
                "",
                trace,
            ]
        );
    }
}
