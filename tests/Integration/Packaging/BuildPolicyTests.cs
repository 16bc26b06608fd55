using System.IO.Compression;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Restores a small project that imports the <c>Directory.Build.props</c> of the checkout.</summary>
public sealed class BuildPolicyTests : IDisposable
{
    private readonly TempFolder _folder = new("build-policy");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();

    public void Dispose()
    {
        _folder.Dispose();
        _port.Dispose();
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Advisory_fails_only_the_build_that_runs_the_analyzers()
    {
        await using var feed = CreateAdvisoryFeed();
        await feed.StartAsync();
        WriteProject();

        var ordinary = await RestoreAsync();
        var strict = await RestoreAsync("-p:RunAnalyzers=true");

        Assert.Contains("warning NU1903", ordinary.EnsureSuccess().Output, StringComparison.Ordinal);
        Assert.Contains("error NU1903", strict.Output, StringComparison.Ordinal);
        Assert.Equal(1, strict.ExitCode);
    }

    /// <summary>Source: https://learn.microsoft.com/nuget/api/vulnerability-info.</summary>
    private WebApplication CreateAdvisoryFeed()
    {
        var url = $"http://{_port.Address}";
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, _port.Number));
        var feed = builder.Build();
        Serve(
            "/index.json",
            $$"""{"version":"3.0.0","resources":[{"@id":"{{url}}/pages.json","@type":"VulnerabilityInfo/6.7.0"}]}"""
        );
        Serve("/pages.json", $$"""[{"@name":"base","@id":"{{url}}/base.json","@updated":"2026-03-01T15:00:00Z"}]""");
        Serve(
            "/base.json",
            """{"example.codec":[{"url":"https://example.com/1","severity":2,"versions":"[1.0.0]"}]}"""
        );
        return feed;

        void Serve(string path, string json) => feed.MapGet(path, () => Results.Json(JsonNode.Parse(json)));
    }

    private void WriteProject()
    {
        var package = Path.Combine(_folder.CreateFolder("feed"), "example.codec.1.0.0.nupkg");
        using (var archive = ZipFile.Open(package, ZipArchiveMode.Create))
        {
            using var manifest = new StreamWriter(archive.CreateEntry("Example.Codec.nuspec").Open());
            manifest.Write("<package><metadata><id>Example.Codec</id><version>1.0.0</version></metadata></package>");
        }

        File.WriteAllText(
            _folder.File("nuget.config"),
            $"""
            <configuration>
              <packageSources><clear /><add key="packages" value="feed" /></packageSources>
              <auditSources>
                <clear />
                <add key="advisories" value="http://{_port.Address}/index.json" allowInsecureConnections="true" />
              </auditSources>
            </configuration>
            """
        );
        File.WriteAllText(
            _folder.File("Directory.Build.props"),
            $"""<Project><Import Project="{Path.Combine(Checkout.Root, "Directory.Build.props")}" /></Project>"""
        );
        File.WriteAllText(
            _folder.File("example.csproj"),
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <ItemGroup><PackageReference Include="Example.Codec" Version="1.0.0" /></ItemGroup>
            </Project>
            """
        );
    }

    private Task<ToolRun> RestoreAsync(params string[] flags)
    {
        var environment = new Dictionary<string, string?>(InstalledTool.DotnetEnvironment, StringComparer.Ordinal)
        {
            // Users also build the CLI in their own pipelines.
            ["CI"] = "true",
            ["NUGET_PACKAGES"] = _folder.File("packages"),
            ["NUGET_HTTP_CACHE_PATH"] = _folder.File("http-cache"),
        };
        string[] arguments = ["restore", "-p:NuGetAudit=true", .. flags];
        return ToolRun.RunAsync("dotnet", arguments, CancellationToken.None, environment, _folder.Path);
    }
}
