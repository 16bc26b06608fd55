namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Reads the KafkaOperations of a namespace with kubectl.</summary>
internal static class OperationRecords
{
    /// <summary>Waits until the records of a type have exactly these phases, in any order.</summary>
    public static Task WaitForOperationsAsync(
        this RealPlatform platform,
        string @namespace,
        string type,
        params string[] phases
    ) =>
        Eventually.TrueAsync(
            async () =>
            {
                var query = $"jsonpath={{.items[?(@.spec.type==\"{type}\")].status.phase}}";
                var list = await platform.Cluster.Kubectl.RunAsync(
                    CancellationToken.None,
                    "get",
                    "kafkaoperations",
                    "-n",
                    @namespace,
                    "-o",
                    query
                );
                list.EnsureSuccess();
                return list.Output.Split(' ').Order().SequenceEqual(phases.Order());
            },
            $"the records of the type {type} to be {string.Join(", ", phases)}",
            TimeSpan.FromMinutes(1)
        );
}
