using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Operations;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>
/// Disturbs each operation of a cluster in each way, after each write that marks a phase. A case is named
/// <c>TYPE DISTURBANCE WRITE</c>.
/// </summary>
public sealed class OperationMatrixTests(ITestOutputHelper output)
{
    /// <summary>It is coprime to the number of disturbances, so that the sample has each of them.</summary>
    private const int SampleStride = 29;

    private static readonly string[] PhaseWrites =
    [
        "apply KafkaOperation",
        "apply KafkaCluster",
        "operation.decided KafkaCluster",
    ];

    public static TheoryData<string> Parts => CampaignRunner.Parts(2);

    [Theory]
    [MemberData(nameof(Parts))]
    public void Disturbed_operation_has_one_true_result(string part)
    {
        var cases = CampaignRunner
            .PartOf(part, MatrixOperation.All)
            .AsParallel()
            .AsOrdered()
            .SelectMany(CasesOf)
            .AsSequential()
            .Select((found, index) => found with { IsSample = index % SampleStride == 0 })
            .ToArray();

        // A run that ends at a time limit has then sampled all operations.
        new Random(1).Shuffle(cases);
        new CampaignRunner(nameof(OperationMatrixTests), output).Run("1/1", cases);
    }

    private static IEnumerable<CampaignCase> CasesOf(MatrixOperation operation)
    {
        var (failures, writes) = Run(operation, disturbance: null, point: null);
        Assert.Empty(failures);
        var byKind = writes
            .Where(recorded => recorded is { HadEffect: true, Write.Process: ControlledProcess.Worker })
            .Select(recorded => recorded.Write)
            .ToLookup(write => write.Kind);
        Assert.True(
            byKind.Contains(operation.Effect),
            $"{operation.Type}: {string.Join(", ", byKind.Select(kind => kind.Key))}"
        );

        // The writes between these only report progress or repeat a step.
        return from kind in PhaseWrites.Append(operation.Effect)
            from point in byKind[kind].Take(2).Union(byKind[kind].TakeLast(2))
            from disturbance in Enum.GetValues<Disturbance>()
            select new CampaignCase($"{operation.Type} {disturbance} {point}", () =>
                Run(operation, disturbance, point).Failures
            );
    }

    private static (List<Failure> Failures, List<RecordedWrite> Writes) Run(
        MatrixOperation operation,
        Disturbance? disturbance,
        ProcessWrite? point
    )
    {
        (List<Failure>, List<RecordedWrite>) outcome = default;
        OperatedCluster.Run(operation.Before, async cluster =>
        {
            var run = new MatrixRun(cluster, operation, disturbance);
            outcome = (await run.RunAsync(point), [.. run.Writes]);
        });
        return outcome;
    }
}
