using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>The per-broker quotas of clients that are not just one named user (KIP-546). Immutable.</summary>
public sealed record ClientQuota
{
    /// <summary>The name that stands for every user, client ID or address without a quota of its own.</summary>
    public const string Default = "<default>";

    public const int MaxCount = 1000;

    public const int MaxRate = 1_000_000;

    public const string ListDescription =
        "Default quotas, and quotas of client IDs and addresses. The quotas of a named user belong in its KafkaUser.";

    [
        MinLength(1),
        MaxLength(512),
        Description("A user name, which needs a clientId, or <default> for each user without a quota.")
    ]
    public string? User { get; init; }

    [MinLength(1), MaxLength(512), Description("A client ID, or <default> for each client ID without a quota.")]
    public string? ClientId { get; init; }

    [MinLength(1), MaxLength(64), Description("An IP address, or <default>. Cannot be combined with user or clientId.")]
    public string? Ip { get; init; }

    [Description("Maximum bytes per second produced to each broker, as a Kubernetes quantity such as 10Mi.")]
    public ConfigValue? ProducerByteRate { get; init; }

    [Description("Maximum bytes per second fetched from each broker, as a Kubernetes quantity such as 20Mi.")]
    public ConfigValue? ConsumerByteRate { get; init; }

    [Range(0, MaxRate), Description("Maximum request handling time on each broker, as a percentage of one thread.")]
    public double? RequestPercentage { get; init; }

    [Range(0, MaxRate), Description("Maximum number of partitions created or deleted per second.")]
    public double? ControllerMutationRate { get; init; }

    [Range(1, MaxRate), Description("Maximum new connections per second to each broker. Only an ip has this quota.")]
    public int? ConnectionCreationRate { get; init; }

    public QuotaEntity ToEntity() => EntityOf(User, ClientId, Ip);

    public QuotaLimits ToLimits() =>
        new()
        {
            ProducerByteRate = ToBytes(ProducerByteRate),
            ConsumerByteRate = ToBytes(ConsumerByteRate),
            RequestPercentage = RequestPercentage,
            ControllerMutationRate = ControllerMutationRate,
            ConnectionCreationRate = ConnectionCreationRate,
        };

    public static ClientQuota Of(QuotaEntity entity, QuotaLimits limits) =>
        new()
        {
            User = TextOf(entity.User),
            ClientId = TextOf(entity.ClientId),
            Ip = TextOf(entity.Ip),
            ProducerByteRate = ToQuantity(limits.ProducerByteRate),
            ConsumerByteRate = ToQuantity(limits.ConsumerByteRate),
            RequestPercentage = limits.RequestPercentage,
            ControllerMutationRate = limits.ControllerMutationRate,
            ConnectionCreationRate = limits.ConnectionCreationRate,
        };

    internal static QuotaEntity EntityOf(string? user, string? clientId, string? ip) =>
        new()
        {
            User = NameOf(user),
            ClientId = NameOf(clientId),
            Ip = NameOf(ip),
        };

    private static QuotaName? NameOf(string? text) =>
        text is null ? null : new QuotaName(text == Default ? null : text);

    private static string? TextOf(QuotaName? name) => name is null ? null : name.Value ?? Default;

    private static long? ToBytes(ConfigValue? rate) =>
        Quantity.TryParse(rate?.Text, out var bytes) ? QuotaLimits.ToByteRate(bytes.Value) : null;

    private static ConfigValue? ToQuantity(long? bytes) =>
        bytes is { } rate ? new ConfigValue(Print.Bytes(rate)) : null;
}
