using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class ServerPropertiesTests
{
    /// <summary>
    /// Java reads properties files as ISO 8859-1. Without escaping, this super user would become "JÃ¼rgen", which
    /// matches no principal.
    /// </summary>
    [Fact]
    public void Non_ASCII_characters_in_a_super_user_are_escaped()
    {
        var cluster = Clusters.Orders() with
        {
            Spec = Clusters.Orders().Spec with { Authorization = new Authorization { SuperUsers = ["Jürgen"] } },
        };

        Assert.Contains(
            ";User:J\\u00fcrgen\n",
            Clusters.Config(cluster, "orders-brokers-config")["server.properties"],
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// The last entry for a key wins, and without escaping Java would read each of these keys as <c>log.dirs</c>.
    /// </summary>
    [Theory]
    [InlineData("log.dirs ", "log.dirs\\ ")]
    [InlineData("log.dirs:x", "log.dirs\\:x")]
    [InlineData("log.dirs=x", "log.dirs\\=x")]
    [InlineData("x\nlog.dirs", "x\\nlog.dirs")]
    public void Key_is_escaped_so_that_it_cannot_override_another_setting(string name, string written)
    {
        var cluster = Clusters.Orders() with
        {
            Spec = Clusters.Orders().Spec with
            {
                Config = new Dictionary<string, ConfigValue> { [name] = new("/tmp") },
            },
        };

        Assert.Contains(
            $"\n{written}=/tmp\n",
            Clusters.Config(cluster, "orders-brokers-config")["server.properties"],
            StringComparison.Ordinal
        );
    }
}
