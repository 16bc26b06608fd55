using GitOpsKafka.Tests.EndToEnd.Chaos.Load;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>
/// Runs KafkaObserver.java, and adds its output to the observations. It uses the Java client because librdkafka cannot
/// describe the quorum.
/// </summary>
internal sealed class KafkaObserver : IAsyncDisposable
{
    private static readonly string[] Libraries = ["kafka-clients-", "slf4j-api-", "jackson-"];

    private readonly CancellationTokenSource _stop = new();
    private readonly ChildProcess _process;
    private readonly Observations _observations;
    private readonly Task _reading;

    /// <param name="file">The file that receives the output, which remains as evidence.</param>
    public KafkaObserver(string bootstrap, ClientCredentials credentials, string file, Observations observations)
    {
        var kafka = TestDependencies.Current.Kafka(DesiredPlatform.NewVersion);
        var classPath = Libraries.SelectMany(name => Directory.GetFiles(Path.Combine(kafka.Home, "libs"), $"{name}*"));
        File.WriteAllText(file, "");
        _observations = observations;
        _process = ChildProcess.Start(
            "KafkaObserver",
            kafka.Java,
            [
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                string.Join(':', classPath),
                Path.Combine(Checkout.Root, "tests", "EndToEnd", "Chaos", "Observation", "KafkaObserver.java"),
                bootstrap,
                credentials.UserName,
                credentials.Password,
                DesiredPlatform.StaticSetting,
                DesiredPlatform.DynamicSetting,
                "retention.ms",
            ],
            file
        );
        _reading = ReadAsync();
    }

    /// <summary>Waits for the first observation of the quorum.</summary>
    public Task WaitUntilStartedAsync() =>
        _process.WaitUntilAsync(
            _ => Task.FromResult(_observations.Quorum.All.Count > 0),
            TimeSpan.FromMinutes(3),
            CancellationToken.None
        );

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _process.DisposeAsync();
        await _reading;
        _stop.Dispose();
    }

    private async Task ReadAsync()
    {
        using var reader = new StreamReader(
            new FileStream(_process.LogFile, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
        );
        for (var pending = ""; !_stop.IsCancellationRequested; await Task.Delay(200, CancellationToken.None))
        {
            var lines = (pending + await reader.ReadToEndAsync(CancellationToken.None)).Split('\n');
            pending = lines[^1];
            foreach (var line in lines.SkipLast(1).Where(line => line.StartsWith('{')))
                Add(JsonElement.Parse(line));
        }
    }

    private void Add(JsonElement line)
    {
        var time = line.GetProperty("time").GetDateTimeOffset();
        switch (line.GetProperty("type").GetString())
        {
            case "partitions":
                _observations.Partitions.Add(time, Read<List<PartitionState>>());
                break;
            case "quorum":
                _observations.Quorum.Add(time, Read<QuorumState>());
                break;
            case "settings":
                _observations.Settings.Add(time, Read<KafkaSettings>());
                break;
        }

        T Read<T>() => line.GetProperty("value").Deserialize<T>(JsonSerializerOptions.Web)!;
    }
}
