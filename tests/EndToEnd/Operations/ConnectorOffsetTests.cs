namespace GitOpsKafka.Tests.EndToEnd.Operations;

[Collection(OperationsCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ConnectorOffsetTests(OperationsPlatform platform, ITestOutputHelper output)
{
    private const string Image = "gitopskafka.local/connect-file:1";
    private const string Connector = "kafkaconnector/lines";
    private const string Reset = "offsets: {id: again, action: reset}";
    private const int Lines = 10;

    [SkippableFact]
    public Task Source_from_a_plugin_image_is_reset_once_although_its_resource_is_recreated() =>
        LocalDiskScenario.RunAsync(platform, output, "", scenario =>
            RunAsync(new Kcat(scenario.Express.Client, "lines"))
        );

    private async Task RunAsync(Kcat topic)
    {
        await LoadPluginAsync();
        try
        {
            await PushAsync("");
            await WaitForRecordsAsync(topic, Lines);
            await Eventually.TrueAsync(
                async () => (await ListOffsetsAsync()).Contains("position: 70"),
                "the stored offset"
            );

            // This logger reports every poll, even of an idle source.
            await PushAsync(
                Reset,
                "logging: {loggers: {org.apache.kafka.connect.runtime.AbstractWorkerSourceTask: TRACE} }"
            );
            await WaitForRecordsAsync(topic, 2 * Lines);
            await Eventually.TrueAsync(
                async () => (await KubectlAsync("logs", "--since=3s", "lines-connect-0")).Contains("] TRACE "),
                "the new log level"
            );

            await KubectlAsync("delete", Connector);
            await platform.WaitForConditionAsync(Connector, "True", null, ExpressCluster.Namespace);
            await Task.Delay(TimeSpan.FromSeconds(10));
            Assert.Equal(2 * Lines, (await topic.ReadAsync(2 * Lines)).Count);

            await PushAsync(
                "offsets: {id: last, action: alter, offsets: [{partition: {filename: /opt/kafka/plugins/file/lines}, "
                    + "offset: {position: 56} }] }"
            );
            await WaitForRecordsAsync(topic, (2 * Lines) + 2);
            Assert.Contains("reset all offsets of connector lines", await platform.AuditAsync("list", "-o", "json"));
        }
        catch
        {
            output.WriteLine(await KubectlAsync("get", "kafkaconnectors,kafkaconnects", "-o", "yaml"));
            throw;
        }
        finally
        {
            await platform.RemoveAsync("lines.yaml");
        }
    }

    private async Task LoadPluginAsync()
    {
        using var folder = new TempFolder("plugin");
        File.Copy(
            Path.Combine(TestDependencies.Current.Kafka("4.3.1").Home, "libs", "connect-file-4.3.1.jar"),
            folder.File("connect-file.jar")
        );
        await File.WriteAllLinesAsync(
            folder.File("lines"),
            Enumerable.Range(0, Lines).Select(number => $"line {number}")
        );
        await platform.Cluster.LoadPluginImageAsync(Image, folder.Path, default);
    }

    private async Task WaitForRecordsAsync(Kcat topic, int count)
    {
        await platform.WaitForConditionAsync(Connector, "True", null, ExpressCluster.Namespace);
        Assert.Equal(count, (await topic.ReadAsync(count)).Count);
    }

    private Task<string> KubectlAsync(params string[] arguments) =>
        platform.Cluster.Kubectl.GetAsync(default, ["-n", ExpressCluster.Namespace, .. arguments]);

    private async Task<string> ListOffsetsAsync()
    {
        var command = platform.Cluster.WithClusterDns(
            "dotnet",
            Checkout.GetProgramPath("cli"),
            "offsets",
            Connector,
            "-n",
            ExpressCluster.Namespace,
            "--kubeconfig",
            platform.Cluster.KubeconfigPath
        );
        return (await ToolRun.RunAsync(command[0], command.Skip(1), default)).EnsureSuccess().Output;
    }

    private Task PushAsync(string offsets, string logging = "") =>
        platform.PushAsync(
            "lines.yaml",
            $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: lines, namespace: express}
            spec: {clusterRef: {name: express}, partitions: 3, replicationFactor: 3}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnect
            metadata: {name: lines, namespace: express}
            spec:
              clusterRef: {name: express}
              userRef: {name: courier}
              restApi: {protection: networkPolicy}
              pluginImages: [{name: file, image: "{{Image}}", path: /plugins}]
              config: {offset.storage.partitions: 1, status.storage.partitions: 1, offset.flush.interval.ms: 500}
              resources: {requests: {cpu: 50m, memory: 384Mi} }
              jvm: {heap: 256Mi}
              {{logging}}
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaConnector
            metadata: {name: lines, namespace: express}
            spec:
              connectRef: {name: lines}
              class: org.apache.kafka.connect.file.FileStreamSourceConnector
              config: {topic: lines, file: /opt/kafka/plugins/file/lines}
              {{offsets}}
            """
        );
}
