namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Runs Kafka's own command-line tools as the administrator of a broker.</summary>
internal sealed class KafkaTools(KafkaBroker broker)
{
    public Task<string> TopicsAsync(params string[] arguments) => RunAsync("kafka-topics.sh", arguments);

    public Task<string> ConfigsAsync(params string[] arguments) => RunAsync("kafka-configs.sh", arguments);

    public Task<string> AclsAsync(params string[] arguments) => RunAsync("kafka-acls.sh", arguments);

    /// <param name="resource">The flags of <c>kafka-acls.sh</c> that select a resource.</param>
    public Task AllowAsync(string principal, string[] operations, params string[] resource) =>
        AclsAsync([
            "--add",
            "--allow-principal",
            principal,
            .. operations.SelectMany(operation => new[] { "--operation", operation }),
            .. resource,
        ]);

    /// <summary>Returns the records of the metadata log, except the empty ones that an idle controller appends.</summary>
    public async Task<List<string>> ReadMetadataRecordsAsync()
    {
        var segments = Directory.GetFiles(Path.Combine(broker.DataFolder, "__cluster_metadata-0"), "*.log");
        var dump = await broker.Distribution.RunToolAsync(
            "kafka-dump-log.sh",
            null,
            default,
            "--cluster-metadata-decoder",
            "--files",
            string.Join(',', segments.Order(StringComparer.Ordinal))
        );
        return
        [
            .. dump.EnsureSuccess()
                .Output.Split('\n')
                .Where(line => line.Contains("payload: ", StringComparison.Ordinal))
                .Where(line => !line.Contains("NO_OP_RECORD", StringComparison.Ordinal)),
        ];
    }

    /// <summary>Returns the number of lines in the broker's log that contain all of the parts.</summary>
    public int CountLogLines(params string[] parts) =>
        File.ReadLines(broker.LogFile)
            .Count(line => Array.TrueForAll(parts, part => line.Contains(part, StringComparison.Ordinal)));

    private async Task<string> RunAsync(string script, string[] arguments)
    {
        string[] all = ["--bootstrap-server", broker.BootstrapServers, .. arguments];
        return (await broker.Distribution.RunToolAsync(script, null, default, all)).EnsureSuccess().Output;
    }
}
