using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Tests.Unit.Core.Credentials;

public sealed class RegistryUsersTests
{
    [Theory]
    [InlineData("ada:pencil,admin", "ada pencil")]
    [InlineData("eve:paper\nada: pen:cil , write , admin\nbob:x,admin\n", "ada pen:cil")]
    [InlineData("ada:admin", null)]
    [InlineData("", null)]
    [InlineData(null, null)]
    public void First_user_with_the_admin_role_is_selected(string? text, string? expected) =>
        Assert.Equal(
            expected,
            RegistryUsers.FindAdmin(text) is { } admin ? $"{admin.Name} {admin.Password.Reveal()}" : null
        );
}
