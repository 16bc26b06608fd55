using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Validates each property of <see cref="BusOptions"/> against its attributes.</summary>
[OptionsValidator]
internal sealed partial class BusOptionsValidator : IValidateOptions<BusOptions>;

/// <summary>Validates each property of <see cref="PumpOptions"/> against its attributes.</summary>
[OptionsValidator]
internal sealed partial class PumpOptionsValidator : IValidateOptions<PumpOptions>;

/// <summary>
/// Rejects librdkafka properties that would break the order, durability or completeness of the audit log.
/// </summary>
internal sealed class BusSettingsValidator : IValidateOptions<BusOptions>
{
    private static readonly string[] ReservedKeys =
    [
        "acks",
        "auto.offset.reset",
        "bootstrap.servers",
        "enable.auto.commit",
        "enable.auto.offset.store",
        "enable.idempotence",
        "group.id",
        "message.timeout.ms",
        "partition.assignment.strategy",
        "partitioner",
        "request.required.acks",
        "delivery.timeout.ms",
        "transactional.id",
    ];

    public ValidateOptionsResult Validate(string? name, BusOptions options)
    {
        var rejected = options
            .Kafka.Keys.Where(key => ReservedKeys.Contains(key, StringComparer.OrdinalIgnoreCase))
            .Order(StringComparer.Ordinal)
            .ToList();
        return rejected.Count == 0
            ? ValidateOptionsResult.Success
            : ValidateOptionsResult.Fail(
                rejected.Select(key =>
                    $"Kafka: {key} cannot be set, because the audit log depends on its value. Remove it."
                )
            );
    }
}
