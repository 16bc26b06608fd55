namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Adds listeners to a real broker, in addition to its initial plaintext listener.</summary>
internal static class BrokerListeners
{
    /// <summary>Adds a listener and starts the broker, or restarts it if it is running.</summary>
    /// <param name="protocol">A value of Kafka's <c>security.protocol</c>.</param>
    /// <param name="settings">
    /// The listener's configuration. Each entry gets the prefix <c>listener.name.NAME.</c>.
    /// </param>
    public static async Task AddAsync(
        KafkaBroker broker,
        string name,
        LoopbackPort port,
        string protocol,
        params string[] settings
    )
    {
        await broker.StopAsync(default);
        await ConfigureAsync(broker, name, port, protocol, settings);
        await broker.StartAsync(default);
    }

    /// <summary>Adds a listener to the configuration of a broker that is stopped.</summary>
    /// <inheritdoc cref="AddAsync"/>
    public static async Task ConfigureAsync(
        KafkaBroker broker,
        string name,
        LoopbackPort port,
        string protocol,
        params string[] settings
    )
    {
        var lines = await File.ReadAllLinesAsync(broker.SettingsFile);
        await File.WriteAllLinesAsync(
            broker.SettingsFile,
            [
                .. lines.Select(line =>
                    line.Split('=')[0] switch
                    {
                        "listeners" or "advertised.listeners" => $"{line},{name}://{port.Address}",
                        "listener.security.protocol.map" => $"{line},{name}:{protocol}",
                        _ => line,
                    }
                ),
                .. settings.Select(setting => $"listener.name.{name.ToLowerInvariant()}.{setting}"),
            ]
        );
    }
}
