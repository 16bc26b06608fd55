using GitOpsKafka.Clients.Hosting;
using k8s.Exceptions;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class ProcessEntryTests
{
    [Fact]
    public async Task Invalid_kubeconfig_makes_the_process_exit_with_code_1() =>
        Assert.Equal(
            1,
            await ProcessEntry.RunAsync(new SwitchTable("gitopskafka-test", "tests", []), [], () =>
                throw new KubeConfigException("there is no such file")
            )
        );
}
