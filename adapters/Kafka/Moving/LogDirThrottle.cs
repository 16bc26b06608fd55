using System.Globalization;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Moving;

/// <summary>Sets and removes the throttle for moves between the log directories of a broker.</summary>
public static class LogDirThrottle
{
    public static async Task<bool> IsSetAsync(IKafkaAdmin kafka, CancellationToken cancellationToken) =>
        (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers.Values.Any(settings =>
            settings.GetValueOrDefault(MoveThrottle.LogDirRate)?.PerBroker is not null
        );

    /// <summary>Sets the rate on all live brokers that have another.</summary>
    /// <param name="bytesPerSecond">Null removes the throttle.</param>
    public static async Task SetAsync(IKafkaAdmin kafka, long? bytesPerSecond, CancellationToken cancellationToken)
    {
        var rate = bytesPerSecond?.ToString(CultureInfo.InvariantCulture);
        var change = new Dictionary<string, string?>(StringComparer.Ordinal) { [MoveThrottle.LogDirRate] = rate };
        foreach (var (broker, settings) in (await kafka.DescribeBrokerConfigsAsync(cancellationToken)).Brokers)
        {
            if (settings.GetValueOrDefault(MoveThrottle.LogDirRate)?.PerBroker != rate)
                await kafka.AlterBrokerConfigAsync(broker, change, cancellationToken);
        }
    }
}
