using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>
/// Tests rule GEN-101 against every control of the baseline Pod Security Standard:
/// https://kubernetes.io/docs/concepts/security/pod-security-standards/#baseline.
/// </summary>
public sealed class PodSecurityTests
{
    private const string AppArmor = "container.apparmor.security.beta.kubernetes.io/kafka";

    /// <summary>
    /// The allowed container security contexts. There are several, because some fields hold only one of their allowed
    /// values.
    /// </summary>
    private static readonly string[] AllowedSecurityContexts =
    [
        """
            {"privileged":false,"procMount":"Default","seccompProfile":{"type":"RuntimeDefault"},"appArmorProfile":{"type":"RuntimeDefault"},"seLinuxOptions":{"type":"container_t"},
             "windowsOptions":{"hostProcess":false},"capabilities":{"drop":["ALL"],"add":["AUDIT_WRITE","CHOWN","DAC_OVERRIDE","FOWNER","FSETID","KILL","MKNOD","NET_BIND_SERVICE","SETFCAP","SETGID","SETPCAP","SETUID","SYS_CHROOT"]}}
            """,
        """{"seccompProfile":{"type":"Localhost"},"appArmorProfile":{"type":"Localhost"},"seLinuxOptions":{"type":"container_init_t"}}""",
        """{"seLinuxOptions":{"type":"container_kvm_t","user":"","role":""}}""",
        """{"seLinuxOptions":{"type":"container_engine_t"}}""",
    ];

    [Fact]
    public void Template_that_meets_the_baseline_standard_is_allowed() =>
        Assert.Empty(
            RuleSet
                .Validate(
                    Create(
                        WithTemplate(
                            new PodTemplate
                            {
                                Annotations = new Dictionary<string, string>
                                {
                                    [AppArmor] = "runtime/default",
                                    [$"{AppArmor}-agent"] = "localhost/agent",
                                    ["example.com/owner"] = "payments",
                                },
                                Sidecars =
                                [
                                    .. AllowedSecurityContexts.Select(
                                        (context, number) =>
                                            FreeFormObject.Parse(
                                                $$"""{"name":"sidecar-{{number}}","image":"example.com/exporter:1.0","securityContext":{{context}} }"""
                                            )
                                    ),
                                ],
                            }
                        )
                    )
                )
                .Violations
        );

    [Fact]
    public void Every_field_that_violates_the_baseline_standard_is_reported()
    {
        var sidecar = FreeFormObject.Parse(
            """
            {"name":"exporter","image":"example.com/exporter:1.0","ports":[{"containerPort":9404,"hostPort":9404}],
             "securityContext":{"privileged":true,"procMount":"Unmasked","capabilities":{"add":["SYS_ADMIN"]},"seccompProfile":{"type":"Unconfined"},"appArmorProfile":{"type":"Unconfined"},
                                "seLinuxOptions":{"type":"spc_t","user":"system_u","role":"system_r"},"windowsOptions":{"hostProcess":true}},
             "livenessProbe":{"httpGet":{"host":"10.0.0.1","port":80}},"readinessProbe":{"tcpSocket":{"host":"10.0.0.1","port":80}},"startupProbe":{"httpGet":{"host":"10.0.0.1","port":80}},
             "lifecycle":{"postStart":{"tcpSocket":{"host":"10.0.0.1","port":80}},"preStop":{"httpGet":{"host":"10.0.0.1","port":80}}}}
            """
        );
        var template = new PodTemplate
        {
            Annotations = new Dictionary<string, string> { [AppArmor] = "unconfined" },
            Sidecars = [sidecar],
        };

        Assert.Equal(
            [
                $"annotations[{AppArmor}]",
                "sidecars[0].lifecycle.postStart.tcpSocket.host",
                "sidecars[0].lifecycle.preStop.httpGet.host",
                "sidecars[0].livenessProbe.httpGet.host",
                "sidecars[0].ports[0].hostPort",
                "sidecars[0].readinessProbe.tcpSocket.host",
                "sidecars[0].securityContext.appArmorProfile.type",
                "sidecars[0].securityContext.capabilities.add[0]",
                "sidecars[0].securityContext.privileged",
                "sidecars[0].securityContext.procMount",
                "sidecars[0].securityContext.seLinuxOptions.role",
                "sidecars[0].securityContext.seLinuxOptions.type",
                "sidecars[0].securityContext.seLinuxOptions.user",
                "sidecars[0].securityContext.seccompProfile.type",
                "sidecars[0].securityContext.windowsOptions.hostProcess",
                "sidecars[0].startupProbe.httpGet.host",
            ],
            RuleSet
                .Validate(Create(WithTemplate(template)))
                .Denials.Select(violation =>
                    $"{violation.Path}".Replace("spec.brokers.template.", "", StringComparison.Ordinal)
                )
        );
    }

    private static KafkaCluster WithTemplate(PodTemplate template) =>
        Prod.Brokers(Prod.Spec.Brokers with { Template = template });
}
