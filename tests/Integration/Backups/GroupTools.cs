namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Runs Kafka's own tools for share groups and group configuration, which librdkafka lacks.</summary>
internal sealed class GroupTools(KafkaDistribution distribution, string bootstrap)
{
    /// <param name="settings">Entries of the form <c>KEY=VALUE</c>, separated by commas.</param>
    public Task ConfigureAsync(string group, string settings) =>
        RunAsync($"kafka-configs.sh --entity-type groups --entity-name {group} --alter --add-config {settings}");

    public Task<string> DescribeConfigAsync(string group) =>
        RunAsync($"kafka-configs.sh --entity-type groups --entity-name {group} --describe");

    /// <summary>Receives and acknowledges records as a member of a share group, and returns their values.</summary>
    public async Task<string[]> ConsumeAsync(string group, string topic, int count)
    {
        var output = await RunAsync(
            "kafka-run-class.sh org.apache.kafka.tools.consumer.ConsoleShareConsumer "
                + $"--group {group} --topic {topic} --max-messages {count} --timeout-ms 180000"
        );
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Returns the table of start offsets, which do not include the last acknowledgement.</summary>
    public Task<string> DescribeShareGroupAsync(string group) =>
        RunAsync(
            "kafka-run-class.sh org.apache.kafka.tools.consumer.group.ShareGroupCommand "
                + $"--describe --group {group} --offsets"
        );

    private async Task<string> RunAsync(string command)
    {
        string[] words = [.. command.Split(' '), "--bootstrap-server", bootstrap];
        return (await distribution.RunToolAsync(words[0], input: null, default, words[1..])).EnsureSuccess().Output;
    }
}
