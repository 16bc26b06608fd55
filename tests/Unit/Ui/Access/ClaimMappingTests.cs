using System.Buffers.Text;
using GitOpsKafka.Ui.Login;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

public sealed class ClaimMappingTests
{
    private const string Issuer = "https://id.example.com";

    [Theory]
    [InlineData("sub", null, $"{Issuer}#4711")]
    [InlineData("sub", "-", "4711")]
    [InlineData("sub", "oidc:", "oidc:4711")]
    [InlineData("email", null, "ada@example.com")]
    [InlineData("email", "oidc:", "oidc:ada@example.com")]
    public void User_name_has_the_prefix_that_the_API_server_would_add(string claim, string? prefix, string expected)
    {
        var options = new OidcOptions { UsernameClaim = claim, UsernamePrefix = prefix };

        var user = Map(options, """ "sub":"4711", "email":"ada@example.com", "groups":["admins"] """);

        Assert.Equal((expected, "ada@example.com"), (user.Name, user.DisplayName));
        Assert.Empty(user.Groups);
    }

    [Theory]
    [InlineData(""" "sub":"4711" """, "no claim \"email\"")]
    [InlineData(""" "email":"" """, "no claim \"email\"")]
    [InlineData(""" "email":["ada@example.com"] """, "no claim \"email\"")]
    [InlineData(""" "email":"ada@example.com", "email_verified":false """, "not verified")]
    [InlineData(""" "email":"ada@example.com", "email_verified":"true" """, "not verified")]
    [InlineData(""" "email":"system:serviceaccount:gitopskafka:gitopskafka-worker" """, "reserved")]
    [InlineData(""" "email":"ada@example.com", "groups":[1] """, "list of strings")]
    [InlineData(""" "email":"ada@example.com", "groups":{"admins":true} """, "list of strings")]
    public void Unacceptable_claims_are_rejected(string claims, string message)
    {
        var options = new OidcOptions { UsernameClaim = "email", GroupsClaim = "groups" };

        var failure = Assert.Throws<LoginException>(() => Map(options, claims));

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, """["b","system:masters","a","b"]""", "a b")]
    [InlineData("oidc:", """["system:masters"]""", "oidc:system:masters")]
    [InlineData("sys", """["tem:masters","ops"]""", "sysops")]
    [InlineData(null, "\"admins\"", "admins")]
    [InlineData(null, "null", "")]
    public void Groups_get_their_prefix_and_are_never_reserved_names(string? prefix, string groups, string expected)
    {
        var options = new OidcOptions { GroupsClaim = "groups", GroupsPrefix = prefix };

        var user = Map(options, $""" "sub":"4711", "groups":{groups} """);

        Assert.Equal(expected, string.Join(' ', user.Groups));
    }

    private static UserIdentity Map(OidcOptions options, string claims)
    {
        options.IssuerUrl = Issuer;
        var payload = Encoding.UTF8.GetBytes($$"""{"iss":"{{Issuer}}","exp":1800000000.5,{{claims}}}""");
        return new ClaimMapping(Options.Create(options)).Map(Base64Url.EncodeToString(payload));
    }
}
