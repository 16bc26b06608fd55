using GitOpsKafka.Clients.Hosting;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class ProcessHostTests
{
    [Fact]
    public async Task Appsettings_is_read_but_not_watched()
    {
        var builder = ProcessHost.CreateBuilder();
        await using var application = builder.Build();

        var files = builder.Configuration.Sources.OfType<FileConfigurationSource>().ToList();

        Assert.Contains(files, file => file.Path == "appsettings.json");
        Assert.All(files, file => Assert.False(file.ReloadOnChange));
    }
}
