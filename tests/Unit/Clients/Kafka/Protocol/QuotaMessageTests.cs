using GitOpsKafka.Clients.Kafka.Protocol.Users;
using static GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol.Hex;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Checks quota requests and responses byte by byte against https://kafka.apache.org/protocol.</summary>
public sealed class QuotaMessageTests
{
    private const string Client = "000b 6769746f70736b61666b61"; // gitopskafka

    private const string User = "05 75736572";
    private const string ClientId = "0a 636c69656e742d6964";
    private const string Ip = "03 6970";
    private const string Anna = "05 616e6e61";

    private const string ProducerByteRate = "13 70726f64756365725f627974655f72617465";
    private const string ConsumerByteRate = "13 636f6e73756d65725f627974655f72617465";
    private const string RequestPercentage = "13 726571756573745f70657263656e74616765";
    private const string ControllerMutationRate = "19 636f6e74726f6c6c65725f6d75746174696f6e5f72617465";
    private const string ConnectionCreationRate = "19 636f6e6e656374696f6e5f6372656174696f6e5f72617465";

    private const string QuotasResponse = $"""
        00000000 00 00000000 0000 00 04
          03 {User} {Anna} 00 {ClientId} 00 00 03 {ProducerByteRate} 408f400000000000 00 {RequestPercentage} 4029000000000000 00 00
          02 {ClientId} 00 00 04 {ConsumerByteRate} 408f400000000000 00 {ControllerMutationRate} 4029000000000000 00 02 78 4029000000000000 00 00
          02 {Ip} 02 68 00 02 {ConnectionCreationRate} 4014000000000000 00 00
          00
        """;

    [Fact]
    public void Request_for_all_quotas_has_no_filter() =>
        AssertBytes($"0000 0019 0030 0001 00000000 {Client} 00 01 00 00", QuotasMessage.Request.Write(1));

    [Fact]
    public void Request_for_one_user_has_a_strict_name_filter() =>
        AssertBytes(
            $"0000 0025 0030 0001 00000000 {Client} 00 02 {User} 00 {Anna} 00 01 00",
            QuotasMessage.ForUser("anna").Write(1)
        );

    [Fact]
    public void Response_skips_unknown_quota_keys()
    {
        var quotas = QuotasMessage.Request.Read(1, Bytes(QuotasResponse));

        Assert.Equal(3, quotas.Count);
        Assert.Equal(
            new QuotaLimits { ProducerByteRate = 1000, RequestPercentage = 12.5 },
            quotas[new QuotaEntity { User = new("anna"), ClientId = QuotaName.Default }]
        );
        Assert.Equal(
            new QuotaLimits { ConsumerByteRate = 1000, ControllerMutationRate = 12.5 },
            quotas[new QuotaEntity { ClientId = QuotaName.Default }]
        );
        Assert.Equal(new QuotaLimits { ConnectionCreationRate = 5 }, quotas[new QuotaEntity { Ip = new("h") }]);
    }

    [Fact]
    public void Unknown_entity_type_is_skipped_instead_of_matching_another_entity() =>
        Assert.Empty(
            QuotasMessage.Request.Read(
                1,
                Bytes($"00000000 00 00000000 0000 00 02 03 {User} {Anna} 00 02 78 02 79 00 01 00 00")
            )
        );

    /// <summary>Only the tagged fields at the very end may be missing, because the reader ignores them.</summary>
    [Fact]
    public void Truncated_response_throws()
    {
        var response = Bytes(QuotasResponse);

        for (var length = 0; length < response.Length - 1; length++)
            Assert.Throws<IOException>(() => QuotasMessage.Request.Read(1, response[..length]));
    }

    [Fact]
    public void Request_sets_the_given_limits_and_removes_all_others() =>
        AssertBytes(
            $"""
            0000 00d0 0031 0001 00000000 {Client} 00 02 03 {User} {Anna} 00 {ClientId} 00 00 06
              {ProducerByteRate} 408f400000000000 00 00
              {ConsumerByteRate} 0000000000000000 01 00
              {RequestPercentage} 4029000000000000 00 00
              {ControllerMutationRate} 0000000000000000 01 00
              {ConnectionCreationRate} 0000000000000000 01 00
              00 00 00
            """,
            SetQuotaMessage
                .Create([
                    new QuotaChange(
                        new() { User = new("anna"), ClientId = QuotaName.Default },
                        new() { ProducerByteRate = 1000, RequestPercentage = 12.5 }
                    ),
                ])
                .Write(1)
        );

    [Fact]
    public void Rejected_quota_is_reported_with_its_entity()
    {
        var request = SetQuotaMessage.Create([
            new QuotaChange(new() { User = new("anna"), ClientId = QuotaName.Default }, QuotaLimits.None),
        ]);

        Assert.True(
            request
                .Read(1, Bytes($"00000000 00 00000000 02 0000 00 03 {User} {Anna} 00 {ClientId} 00 00 00 00"))[0]
                .GetOrThrow()
        );
        var failure = Assert.Throws<ServerApiException>(() =>
            request
                .Read(1, Bytes($"00000000 00 00000000 02 002a 03 6e6f 03 {User} {Anna} 00 {ClientId} 00 00 00 00"))[0]
                .GetOrThrow()
        );

        Assert.Equal(
            ("set the quota for user anna, client-id (default): InvalidRequest: no", true),
            (failure.Message, failure.IsRejection)
        );
    }
}
