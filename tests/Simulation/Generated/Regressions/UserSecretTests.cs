using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class UserSecretTests
{
    [Fact]
    public void Returning_to_an_earlier_Secret_keeps_the_rotated_password()
    {
        var steps = new WrittenHistory("secured")
            .Edit("KafkaUser", user => user["spec"]!["secret"] = new JsonObject { ["name"] = "login" })
            .Edit("KafkaUser", user =>
                user["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/rotate"] = "1" }
            )
            .Edit("KafkaUser", user => user["spec"]!.AsObject().Remove("secret"))
            .Run();

        Assert.Equal(
            steps[2].After.Get("kubernetes/Secret/streaming/login").TextAt("data", "password"),
            steps[3].After.Get("kubernetes/Secret/streaming/checkout").TextAt("data", "password")
        );
    }
}
