namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>A real cluster of one controller and one broker, which have different properties.</summary>
internal sealed class SeparateRolesKafka(KafkaBroker controller, KafkaBroker broker) : IAsyncDisposable
{
    private const string ClusterId = "MkU3OEVBNTcwNTJENDM2Qg";
    private const int ControllerId = 100;

    public string Bootstrap => broker.BootstrapServers;

    public static async Task<SeparateRolesKafka> CreateAsync(KafkaDistribution distribution) =>
        new(
            await KafkaBroker.FormatNewAsync(default, distribution),
            await KafkaBroker.FormatNewAsync(default, distribution)
        );

    /// <param name="settings">The broker's properties, in the form <c>KEY=VALUE</c>.</param>
    public async Task StartAsync(params string[] settings)
    {
        await FormatAsync(
            controller,
            $"CONTROLLER://{controller.ControllerAddress}",
            ["process.roles=controller", $"node.id={ControllerId}"]
        );
        await FormatAsync(broker, $"PLAINTEXT://{Bootstrap}", ["process.roles=broker", .. settings]);

        // A controller never serves clients, but it is ready when its broker is.
        using var started = new CancellationTokenSource();
        var starting = controller.StartAsync(started.Token);
        await broker.StartAsync(default);
        await started.CancelAsync();
        await starting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public async ValueTask DisposeAsync()
    {
        await broker.DisposeAsync();
        await controller.DisposeAsync();
    }

    private async Task FormatAsync(KafkaBroker node, string listener, string[] settings)
    {
        string[] shared =
        [
            $"listeners={listener}",
            $"advertised.listeners={listener}",
            $"controller.quorum.bootstrap.servers={controller.ControllerAddress}",
            $"controller.quorum.voters={ControllerId}@{controller.ControllerAddress}",
            "broker.session.timeout.ms=60000",
        ];
        await File.AppendAllLinesAsync(node.SettingsFile, [.. shared, .. settings]);
        Directory.Delete(node.DataFolder, recursive: true);
        string[] arguments = ["format", "--config", node.SettingsFile, "--cluster-id", ClusterId];
        (await node.Distribution.RunToolAsync("kafka-storage.sh", null, default, arguments)).EnsureSuccess();
    }
}
