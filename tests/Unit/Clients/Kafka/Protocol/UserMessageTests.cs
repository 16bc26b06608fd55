using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using static GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol.Hex;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Checks ACL and SCRAM credential messages byte by byte against https://kafka.apache.org/protocol.</summary>
public sealed class UserMessageTests
{
    private const string Client = "000b 6769746f70736b61666b61"; // gitopskafka
    private const string ResponseHeader = "00000000 00 00000000"; // correlation id, throttle time
    private const string Anna = "05 616e6e61";
    private const string UserAnna = "0a 557365723a616e6e61"; // User:anna
    private const string Orders = "08 6f72646572732e"; // orders.

    private static readonly AclBinding WriteAcl = new(
        new AclResource
        {
            Type = AclResourceType.Topic,
            Name = "orders.",
            PatternType = AclPatternType.Prefixed,
        },
        AclOperation.Write,
        AclPermission.Allow,
        "*"
    );

    private static readonly AclBinding DescribeAcl = new(
        new AclResource { Type = AclResourceType.TransactionalId, Name = "tx" },
        AclOperation.Describe,
        AclPermission.Deny,
        "*"
    );

    [Fact]
    public void ACL_request_selects_all_users_or_one_user()
    {
        AssertBytes(
            $"0000 001e 001d 0003 00000000 {Client} 00 01 00 01 00 00 01 01 00",
            UserAcls.Create(null).Write(3)
        );
        AssertBytes(
            $"0000 0027 001d 0003 00000000 {Client} 00 01 00 01 {UserAnna} 00 01 01 00",
            UserAcls.Create("anna").Write(3)
        );
    }

    [Fact]
    public void ACL_response_is_grouped_by_principal_and_skips_unknown_operations()
    {
        const string Group = "08 47726f75703a61"; // Group:a
        var acls = UserAcls
            .Create(null)
            .Read(
                3,
                Bytes(
                    $"{ResponseHeader} 0000 00 02 02 {Orders} 04 04 {UserAnna} 02 2a 04 03 00 {Group} 02 2a "
                        + $"04 03 00 {UserAnna} 02 2a 7f 03 00 00 00"
                )
            );

        Assert.Equal(["(Group:a)", "anna"], acls.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(WriteAcl, Assert.Single(acls["anna"]));
    }

    [Fact]
    public void ACL_with_an_unknown_resource_type_is_returned_separately()
    {
        var response = UserAcls.All.Read(
            3,
            Bytes($"{ResponseHeader} 0000 00 02 63 {Orders} 04 02 {UserAnna} 02 2a 04 03 00 00 00")
        );

        Assert.Empty(response.ByUser);
        Assert.Equal(new UnknownAcl("anna", 99, WriteAcl.Resource.Name!, 4, 4), Assert.Single(response.Unknown));
    }

    [Fact]
    public void Cluster_without_an_authorizer_has_no_ACLs() =>
        Assert.Empty(UserAcls.Create(null).Read(3, Bytes($"{ResponseHeader} 0036 03 6e6f 01 00")));

    [Fact]
    public void Add_and_remove_requests_list_each_ACL()
    {
        AssertBytes(
            $"0000 0031 001e 0003 00000000 {Client} 00 02 02 {Orders} 04 {UserAnna} 02 2a 04 03 00 00",
            AlterAclsMessage.Create([UserAcls.Change("anna", [WriteAcl], isRemoval: false)]).Write(3)
        );
        AssertBytes(
            $"0000 002c 001f 0003 00000000 {Client} 00 02 05 03 7478 03 {UserAnna} 02 2a 08 02 00 00",
            AlterAclsMessage.Create([UserAcls.Change("anna", [DescribeAcl], isRemoval: true)]).Write(3)
        );
    }

    [Fact]
    public void First_rejected_ACL_fails_the_change()
    {
        Assert.True(
            AlterAclsMessage
                .Create([UserAcls.Change("anna", [DescribeAcl], isRemoval: true)])
                .Read(
                    3,
                    Bytes($"{ResponseHeader} 02 0000 00 02 0000 00 05 03 7478 03 {UserAnna} 02 2a 08 02 00 00 00")
                )[0]
                .GetOrThrow()
        );
        var failure = Assert.Throws<ServerApiException>(() =>
            AlterAclsMessage
                .Create([UserAcls.Change("anna", [WriteAcl, DescribeAcl], isRemoval: false)])
                .Read(3, Bytes($"{ResponseHeader} 03 0000 00 00 002a 03 6e6f 00 00"))[0]
                .GetOrThrow()
        );

        Assert.Equal(("add ACLs for user anna: InvalidRequest: no", true), (failure.Message, failure.IsRejection));
    }

    [Fact]
    public void SCRAM_credentials_are_requested_and_read_by_user()
    {
        AssertBytes(
            $"0000 001e 0032 0000 00000000 {Client} 00 02 {Anna} 00 00",
            PasswordsMessage.Create(["anna"]).Write(0)
        );
        // The first user has SCRAM-SHA-256, which no listener accepts, and SCRAM-SHA-512. The second user has no
        // credentials.
        var passwords = PasswordsMessage
            .Create(null)
            .Read(
                0,
                Bytes(
                    $"{ResponseHeader} 0000 00 03 {Anna} 0000 00 03 01 00002000 00 02 00001000 00 00 02 62 "
                        + "005b 00 01 00 00"
                )
            );

        Assert.Equal([KeyValuePair.Create("anna", 4096)], passwords);
    }

    [Fact]
    public void Password_is_sent_as_a_salted_hash()
    {
        var request = SetPasswordMessage.Create([PasswordChange.Set("anna", new Password("pencil"), 4096)]);

        var bytes = request.Write(0);
        Assert.DoesNotContain(
            Convert.ToHexStringLower("pencil"u8),
            Convert.ToHexStringLower(bytes),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            Convert.ToHexStringLower(Bytes($"0033 0000 00000000 {Client} 00 01 02 {Anna} 02 00001000 21")),
            Convert.ToHexStringLower(bytes.AsSpan(4)),
            StringComparison.Ordinal
        );
        Assert.True(request.Read(0, Bytes($"{ResponseHeader} 02 {Anna} 0000 00 00 00"))[0].GetOrThrow());
        Assert.True(
            Assert
                .Throws<ServerApiException>(() =>
                    request.Read(0, Bytes($"{ResponseHeader} 02 {Anna} 005d 00 00 00"))[0].GetOrThrow()
                )
                .IsRejection
        );
    }

    [Fact]
    public void Rejected_ACL_does_not_fail_the_change_of_another_user()
    {
        var results = AlterAclsMessage
            .Create([
                UserAcls.Change("anna", [WriteAcl, DescribeAcl], isRemoval: false),
                UserAcls.Change("bob", [WriteAcl], isRemoval: false),
            ])
            .Read(3, Bytes($"{ResponseHeader} 04 0000 00 00 002a 03 6e6f 00 0000 00 00 00"));

        Assert.Equal(
            ["add ACLs for user anna: InvalidRequest: no", null],
            results.Select(result => result.Failure?.Message)
        );
    }

    [Fact]
    public void ACLs_of_users_that_were_not_requested_are_counted_and_skipped()
    {
        const string UserB = "07 557365723a62"; // User:b
        var response = UserAcls
            .ForUsers(new HashSet<string>(StringComparer.Ordinal) { "anna" })
            .Read(
                3,
                Bytes(
                    $"{ResponseHeader} 0000 00 02 02 {Orders} 04 03 {UserB} 02 2a 04 03 00 "
                        + $"{UserAnna} 02 2a 04 03 00 00 00"
                )
            );

        Assert.Equal(["anna"], response.ByUser.Keys);
        Assert.Equal(2, response.TotalCount);
    }

    [Fact]
    public void Password_results_are_matched_by_name_and_a_missing_result_is_retriable()
    {
        var results = SetPasswordMessage
            .Create([PasswordChange.Remove("anna"), PasswordChange.Remove("b"), PasswordChange.Remove("c")])
            .Read(0, Bytes($"{ResponseHeader} 03 02 62 005b 00 00 {Anna} 0000 00 00 00"));

        Assert.True(results[0].GetOrThrow());
        Assert.False(results[1].GetOrThrow());
        Assert.False(Assert.Throws<ServerApiException>(() => results[2].GetOrThrow()).IsRejection);
    }

    [Fact]
    public void Password_is_hashed_once_even_if_the_request_is_repeated()
    {
        var change = PasswordChange.Set("anna", new Password("pencil"), 4096);

        Assert.Equal(SetPasswordMessage.Create([change]).Write(0), SetPasswordMessage.Create([change]).Write(0));
    }

    [Fact]
    public void Removing_a_missing_password_is_not_an_error()
    {
        var request = SetPasswordMessage.Create([PasswordChange.Remove("anna")]);

        AssertBytes($"0000 0020 0033 0000 00000000 {Client} 00 02 {Anna} 02 00 01 00", request.Write(0));
        Assert.False(request.Read(0, Bytes($"{ResponseHeader} 02 {Anna} 005b 00 00 00"))[0].GetOrThrow());
    }
}
