using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// UpdateFeatures, versions 1 and 2 (Kafka 3.3 and later), which upgrades feature levels atomically. Pure. Source:
/// KIP-584, KIP-778 and https://kafka.apache.org/protocol#The_Messages_UpdateFeatures.
/// </summary>
internal static class UpdateFeaturesMessage
{
    private const string Operation = "upgrade features";
    private const byte Upgrade = 1;

    /// <param name="validateOnly">Whether to only validate the upgrade without applying it.</param>
    /// <param name="timeout">How long the controller waits for the request to complete.</param>
    public static BrokerRequest<bool> Create(
        IReadOnlyDictionary<string, int> levels,
        bool validateOnly,
        TimeSpan timeout
    ) =>
        new(
            Operation,
            new ApiRange(ApiKey.UpdateFeatures, 1, 2),
            request =>
            {
                request.Milliseconds(timeout).ArrayLength(levels.Count);
                foreach (var (feature, level) in levels.OrderBy(level => level.Key, StringComparer.Ordinal))
                    request.Text(feature).Int16(checked((short)level)).Byte(Upgrade).NoTags();
                request.Boolean(validateOnly);
            },
            Read
        );

    private static bool Read(ref ResponseReader response)
    {
        response.ReadSuccess(Operation);
        var failures = new List<(ErrorCode Error, string Description)>();
        // From version 2, the top-level error covers all features.
        for (var count = response.Version < 2 ? response.ReadArrayLength() : 0; count > 0; count--)
        {
            var (feature, error, message) = (
                response.ReadString(),
                (ErrorCode)response.ReadInt16(),
                response.ReadString()
            );
            response.SkipTaggedFields();
            if (error != ErrorCode.NoError)
                failures.Add((error, KafkaErrors.Describe(feature ?? "", error, message)));
        }

        if (failures.Count == 0)
            return true;
        // If any feature was rejected permanently, the whole request counts as rejected.
        var decisiveError = failures.MaxBy(failure => KafkaErrors.IsRejection(failure.Error)).Error;
        throw new ServerApiException(
            KafkaErrors.IsRejection(decisiveError),
            $"{Operation}: {string.Join("; ", failures.Select(failure => failure.Description))}"
        )
        {
            Code = (int)decisiveError,
        };
    }
}
