using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Simulation.Users;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>
/// Disturbs each operation in each way, after each write that marks a phase. A case is named
/// <c>TYPE DISTURBANCE WRITE</c>.
/// </summary>
public sealed class OperationMatrixTests(ITestOutputHelper output)
{
    /// <summary>It is coprime to the number of disturbances, so that the sample has each of them.</summary>
    private const int SampleStride = 59;

    private static readonly string[] PhaseWrites = ["apply KafkaOperation", "apply KafkaCluster"];

    /// <summary>The types that the matrix cannot run, each with the test that covers it.</summary>
    private static readonly (string Type, string Test)[] Omitted =
    [
        // It starts after the deletion of its resource and its cluster, so there is no request to revert, and no
        // resource to suspend, rename or recreate.
        ("user-removal", nameof(RetainedAccessTests.User_of_a_lost_cluster_is_removed_from_its_successor)),
        // Its record only stores state and is finished from the start, so it has no phases.
        (
            "user-history",
            nameof(DeletedCertificateTests.Deletion_with_kubectl_revokes_the_certificate_of_a_user_that_Git_declares)
        ),
    ];

    public static TheoryData<string> Parts => CampaignRunner.Parts(2);

    [Fact]
    public void Each_registered_type_is_in_the_matrix_or_has_another_test()
    {
        var registered = OperationType.Registered.Select(type => type.Name).Distinct();
        var covered = MatrixOperation
            .All.Where(operation => !operation.Converges)
            .Select(operation => operation.Type)
            .Concat(Omitted.Select(omitted => omitted.Type));

        Assert.Equal(registered.Order(StringComparer.Ordinal).ToList(), covered.Order(StringComparer.Ordinal).ToList());
    }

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
        Assert.True(failures.Count == 0, $"{operation.Type}: {string.Join("; ", failures)}");
        var byKind = writes
            .Where(recorded => recorded is { HadEffect: true, Write.Process: ControlledProcess.Worker })
            .Select(recorded => recorded.Write)
            .ToLookup(write => write.Kind);
        Assert.True(
            byKind.Contains(operation.Effect),
            $"{operation.Type}: {string.Join(", ", byKind.Select(kind => kind.Key))}"
        );

        // The writes between these only report progress or repeat a step.
        return from kind in PhaseWrites.Append($"operation.decided {operation.Resource.Kind}").Append(operation.Effect)
            from point in byKind[kind].Take(2).Union(byKind[kind].TakeLast(2))
            from disturbance in operation.Disturbances
            select new CampaignCase($"{operation.Type} {disturbance} {point}", () =>
                Run(operation, disturbance, point).Failures
            );
    }

    private static (List<Failure> Failures, List<RecordedWrite> Writes) Run(
        MatrixOperation operation,
        Disturbance? disturbance,
        ProcessWrite? point
    ) => SimulatedPlatform.Run(1, async platform =>
        {
            var run = new MatrixRun(new OperatedCluster(platform), operation, disturbance);
            var failures = await run.RunAsync(point);
            failures.AddRange(
                platform.Violations.Select(violation => new Failure("an invariant is violated", violation))
            );
            return (failures, run.Writes.ToList());
        });
}
