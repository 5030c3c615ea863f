node: {mtbf: 131d, mttr: 10m}
zone: {downPerYear: 6h}
burst: {perYear: 4, lasts: 20m, hit: 0.05}
