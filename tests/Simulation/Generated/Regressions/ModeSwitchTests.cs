using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class ModeSwitchTests
{
    [Fact]
    public void Return_to_Manage_applies_what_was_committed_in_the_mode_Observe()
    {
        var steps = new WrittenHistory("external-registry")
            .Edit("ExternalSchemaRegistry", registry => registry["spec"]!["mode"] = "Observe")
            .Edit("Schema", schema => schema["spec"]!["compatibility"] = "BACKWARD_TRANSITIVE")
            .Edit("ExternalSchemaRegistry", registry => registry["spec"]!["mode"] = "Manage")
            .Run();

        var subject = steps[3].After.Get("registry/registry.test/subject/legacy.orders-value");
        Assert.Equal("BACKWARD_TRANSITIVE", subject.Text("compatibility"));
    }
}
